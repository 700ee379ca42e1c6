-- A learner whose deletion can still be undone. Such a learner is hidden everywhere and cannot sign in.
alter table enrolment add column deleted_at timestamp with time zone;
