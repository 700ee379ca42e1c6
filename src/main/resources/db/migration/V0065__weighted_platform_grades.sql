-- Whether the columns of a course have the weights of the class. A course that is already linked keeps its columns,
-- and its send_zeros, until an instructor switches.
alter table lti_course add column weighted boolean default true not null;
update lti_course set weighted = false;

-- What the columns were last compared with, and why that failed.
alter table lti_course add column column_revision varchar(200) default '' not null;
alter table lti_course add column column_problem varchar(2000) default '' not null;

-- The maximum that the column had when its scores were sent, and whether it is unused and our grades are removed.
alter table lti_line_item add column maximum numeric(15, 5);
alter table lti_line_item add column cleared boolean default false not null;

-- The kind is GRADE, MISSING or PENDING. The share is the part of the maximum that the platform last accepted.
alter table lti_score add column score_kind varchar(20) default 'GRADE' not null;
alter table lti_score add column outcome varchar(100) default '' not null;
alter table lti_score add column sent_share numeric(12, 10);
update lti_score set sent_share = points / possible where state = 'SENT' and possible > 0;
