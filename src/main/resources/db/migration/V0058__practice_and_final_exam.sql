-- GRADED, PRACTICE (done or not done) or FINAL_EXAM. The FINAL_EXAM assignments of a class are one exam.
alter table assignment add column assignment_kind varchar(20) default 'GRADED' not null;

-- Whether the credited and excluded checks of a published regrade also apply to later submissions.
alter table regrade_job add column lasting boolean default false not null;
