-- A try that Undo has started takes the place of its source, which is hidden. It shares this many journal lines with it.
alter table attempt_retry add column undone_to_line bigint;

-- The moments just before the commands and waits that changed something.
create table attempt_undo_point (
    attempt_id bigint not null references attempt (id) on delete cascade,
    point_no   bigint not null,
    line_count bigint not null,
    at_micros  bigint not null,
    typed_no   bigint not null,
    primary key (attempt_id, point_no)
);
