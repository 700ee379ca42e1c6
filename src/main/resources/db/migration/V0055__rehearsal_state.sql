-- The design, the passed steps and the result of a rehearsal, as JSON. Where it is null, rehearsal_passed has the
-- result that an earlier release stored. procedure_key is no longer used.
alter table workshop_sandbox add column rehearsal varchar(10000000);
