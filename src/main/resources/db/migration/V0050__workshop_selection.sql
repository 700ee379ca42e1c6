-- The design and the failure that the facilitator has selected. Empty means the default.
alter table workshop add column selected_design varchar(2000) default '' not null;
alter table workshop add column selected_failure varchar(250) default '' not null;
