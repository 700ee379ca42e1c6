-- Whether the current password was printed by `faultline password`. A start of the server does not replace such a one.
alter table person add column password_was_reset boolean default false not null;
