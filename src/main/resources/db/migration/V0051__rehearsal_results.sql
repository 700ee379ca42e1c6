-- Identifies the procedure of a rehearsal with its environment, and keeps the result of its last check.
alter table workshop_sandbox add column procedure_key varchar(36);
alter table workshop_sandbox add column rehearsal_passed boolean;
