-- A retry is an attempt of its own that starts with a copy of another one's journal. Only the newest try counts.
alter table attempt add column replaced boolean default false not null;

-- The first try has no row. The source is the try whose journal was copied, up to branched_micros.
create table attempt_retry (
    attempt_id      bigint primary key references attempt (id) on delete cascade,
    first_id        bigint not null references attempt (id) on delete cascade,
    source_id       bigint not null references attempt (id) on delete cascade,
    try_no          integer not null,
    branched_micros bigint not null,
    constraint attempt_retry_number_unique unique (first_id, try_no)
);
