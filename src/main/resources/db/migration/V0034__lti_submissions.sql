-- An empty audience stands for the token URL. No grades are sent before retry_after.
alter table lti_platform add column token_audience varchar(1000) default '' not null;
alter table lti_platform add column retry_after timestamp with time zone;

alter table lti_course add column send_zeros boolean default false not null;

-- When the attempt that counts was submitted, and the time of the latest submission that the platform has been sent.
alter table lti_score add column submitted_at timestamp with time zone;
alter table lti_score add column reported_submitted_at timestamp with time zone;

-- For a score without a submission time, the platform has recorded the time of the request.
update lti_score set reported_submitted_at = last_attempt_at where state = 'SENT' and points is not null;

-- The next comparison with the gradebook fills in submitted_at.
update lti_course set grade_revision = '';
