-- The surname from an imported roster; empty if it can be derived from the name.
alter table enrolment add column surname varchar(200) default '' not null;
