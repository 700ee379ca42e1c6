-- What the servers of a PostgreSQL database run: at most one row. Unused on H2, and not part of a backup.
create table server_version (
    id            integer primary key check (id = 1),
    model_version integer not null,
    labs_hash     varchar(64) not null,
    rules_hash    varchar(64) not null
);
