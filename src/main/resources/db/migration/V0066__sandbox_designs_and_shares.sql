-- The design that a sandbox was opened from: its targets and policy as a scenario file, and the way back to it.
create table sandbox_design (
    attempt_id bigint primary key references attempt (id) on delete cascade,
    scenario   varchar(1000000) not null,
    address    varchar(100000)  not null
);

-- A link that opens a copy of a sandbox after its first journal lines, at a simulated time.
create table sandbox_share (
    secret     varchar(40) primary key,
    attempt_id bigint not null references attempt (id) on delete cascade,
    line_count bigint not null,
    at_micros  bigint not null,
    created_at timestamp with time zone not null
);
create index sandbox_share_attempt on sandbox_share (attempt_id);
