-- The position, from 1, of the step in step_title. Steps can be done out of order, so steps_done does not give it.
alter table attempt_sheet add column step_number integer;
