-- From now on, an exam without a row closes the learner's other attempts. Existing exams keep their settings.
alter table exam_settings add column close_other_attempts boolean default false not null;
insert into exam_settings (assignment_id, withhold_lab, close_advisor, close_sandbox)
select a.id, true, false, false from assignment a
where a.mode = 'EXAM' and not exists (select 1 from exam_settings s where s.assignment_id = a.id);

-- A copied class withholds no lab before its first assignment opens.
alter table course_class add column copied boolean default false not null;
update course_class set copied = true where id in (select class_id from audit_entry where what = 'CLASS_COPIED');

-- A make-up that has not been started. Starting it moves its dates to the attempt.
create table exam_make_up (
    assignment_id bigint not null references assignment (id) on delete cascade,
    learner_id    bigint not null references person (id) on delete cascade,
    opens_at      timestamp with time zone not null,
    closes_at     timestamp with time zone not null,
    primary key (assignment_id, learner_id)
);
alter table assigned_attempt add column make_up_opens_at timestamp with time zone;
alter table assigned_attempt add column make_up_closes_at timestamp with time zone;
