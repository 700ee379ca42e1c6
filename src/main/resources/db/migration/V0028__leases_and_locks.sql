-- Which server may write an attempt. Unused on H2, where there is one server.
-- The token grows with every change of the holder, and every commit of the journal checks it.
create table attempt_lease (
    attempt_id  bigint primary key references attempt (id) on delete cascade,
    token       bigint not null,
    server_id   varchar(100),
    expires_at  timestamp with time zone not null,
    owner_since timestamp with time zone
);

create index attempt_lease_by_server on attempt_lease (server_id);

-- ShedLock's table. Its times are UTC by the clock of the database.
create table shedlock (
    name       varchar(64) primary key,
    lock_until timestamp not null,
    locked_at  timestamp not null,
    locked_by  varchar(255) not null
);
