-- A final exam is one assignment of the kind FINAL_EXAM, without a lab. Its parts have the kind EXAM_PART, its ID in
-- exam_id, their share as their weight, and a copy of its dates, terms, release and removal. There is no foreign key,
-- because a migrated exam is newer than its parts, and a database is copied in the order of its IDs.
alter table assignment add column exam_id bigint;
create index assignment_by_exam on assignment (exam_id);

-- The sitting of a final exam that an attempt belongs to. All stored attempts are in the first, where the best attempt
-- at each part counts.
alter table assigned_attempt add column sitting integer default 1 not null;

-- The last sitting that the override of a part applies to.
alter table grade_award add column sitting integer default 1 not null;

-- The sitting that a make-up has become. Its row is deleted when the last part starts.
alter table exam_make_up add column sitting integer;

-- A removed part returns as an exam of its own if its removal is undone.
update assignment set assignment_kind = case when removed_at is null then 'EXAM_PART' else 'GRADED' end
where assignment_kind = 'FINAL_EXAM';

insert into assignment (class_id, title, lab_id, lab_revision, lab_hash, possible, mode, opens_at, due_at, closes_at,
    attempts, factors, late_percent, seed_kind, weight, canvas_id, created_at, released_at, assignment_kind)
select p.class_id, 'Final exam', '', 0, '', 100, 'EXAM', p.opens_at, p.due_at, p.closes_at,
    p.attempts, p.factors, p.late_percent, p.seed_kind, e.weight, '', p.created_at, e.released_at, 'FINAL_EXAM'
from assignment p join (
    select min(id) as first_id, sum(weight) as weight,
        case when count(released_at) = count(*) then max(released_at) end as released_at
    from assignment where assignment_kind = 'EXAM_PART' group by class_id) e on e.first_id = p.id
order by p.id;

update assignment p set (exam_id, attempts, released_at) =
    (select e.id, e.attempts, e.released_at from assignment e
        where e.class_id = p.class_id and e.assignment_kind = 'FINAL_EXAM')
where p.assignment_kind = 'EXAM_PART';

insert into exam_settings (assignment_id, withhold_lab, close_advisor, close_sandbox, close_other_attempts)
select p.exam_id, s.withhold_lab, s.close_advisor, s.close_sandbox, s.close_other_attempts
from assignment p join exam_settings s on s.assignment_id = p.id
where p.id in (select min(id) from assignment where exam_id is not null group by exam_id);

-- The most generous exception of any part becomes that of the exam; 0 attempts means any number.
insert into assignment_allowance (assignment_id, learner_id, extra_minutes, attempts, reason)
select p.exam_id, w.learner_id, max(w.extra_minutes),
    case when min(w.attempts) = 0 then 0 else max(w.attempts) end, max(w.reason)
from assignment_allowance w join assignment p on p.id = w.assignment_id
where p.exam_id is not null group by p.exam_id, w.learner_id;
delete from assignment_allowance where assignment_id in (select id from assignment where exam_id is not null);

insert into exam_make_up (assignment_id, learner_id, opens_at, closes_at)
select p.exam_id, m.learner_id, min(m.opens_at), max(m.closes_at)
from exam_make_up m join assignment p on p.id = m.assignment_id
where p.exam_id is not null group by p.exam_id, m.learner_id;
delete from exam_make_up where assignment_id in (select id from assignment where exam_id is not null);

-- Every part has the same pauses.
update exam_pause x set assignment_id = (select p.exam_id from assignment p where p.id = x.assignment_id)
where x.assignment_id in (select min(id) from assignment where exam_id is not null group by exam_id);
delete from exam_pause where assignment_id in (select id from assignment where exam_id is not null);

-- The results that were released before this migration. Each holds while the learner's parts have the stored points.
-- The grades are calculated in Java, so the next start fills in the rows. An exam without weights had no results.
create table released_exam_result (
    assignment_id bigint not null references assignment (id) on delete cascade,
    learner_id    bigint not null references person (id) on delete cascade,
    part_points   varchar(1000),
    points        numeric(13, 10),
    outcome       varchar(30),
    primary key (assignment_id, learner_id)
);

insert into released_exam_result (assignment_id, learner_id)
select e.id, n.person_id from assignment e join enrolment n on n.class_id = e.class_id
where e.assignment_kind = 'FINAL_EXAM' and e.released_at is not null and e.weight > 0;

update assignment set weight = case when lab_id = 'final-exam-build' then 55 else 15 end
where exam_id in (select id from assignment where assignment_kind = 'FINAL_EXAM' and weight = 0);
