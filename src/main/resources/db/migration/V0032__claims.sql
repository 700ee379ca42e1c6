-- Until when a server may be sending a score. A changed score waits for that request, so that they arrive in order.
alter table lti_score add column claimed_until timestamp with time zone;

-- Counts the starts of a check, so that a server whose check was taken over cannot store its result.
alter table authored_lab_check add column run_no bigint default 0 not null;

-- An inventory's cluster names can have 500 characters.
alter table workshop alter column cluster_name set data type varchar(2000);
