-- The SHA-256 hash of a learner's one-time sign-in code; null once it is used.
alter table person add column sign_in_code_hash varchar(64);
alter table person add constraint person_sign_in_code_unique unique (sign_in_code_hash);

-- Earlier releases let a withdrawn learner sign in and practice. That holds while left_at equals withdrawn_at; any other
-- learner with left_at is removed and cannot sign in.
alter table enrolment add column withdrawn_at timestamp with time zone;
update enrolment set withdrawn_at = left_at where left_at is not null;

-- A merged account is hidden but not deleted: the audit log names it, and this column says whose entries those are.
alter table enrolment add column merged_into bigint references person (id) on delete cascade;
create index enrolment_by_merged_into on enrolment (merged_into);
