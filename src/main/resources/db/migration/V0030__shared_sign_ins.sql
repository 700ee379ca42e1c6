-- Rate limits. The hash is an HMAC of an address or a typed name. At clear_at, in milliseconds since 1970, the target
-- has all its tries again.
create table rate_limit (
    target_hash varchar(64) not null primary key,
    clear_at    bigint not null
);

-- The key of those hashes: one row, created on first use.
create table rate_limit_key (
    id     integer not null primary key,
    secret varchar(64) not null
);

-- Grows whenever the person's sessions are ended, so that a sign-in that was checked before cannot begin afterward.
alter table person add column revocations bigint default 0 not null;

-- A resumed sign-in keeps the browser_id of the one that it replaces.
alter table sign_in add column browser_id varchar(64) default '' not null;
alter table sign_in add column replaced boolean default false not null;

update sign_in set browser_id = token_hash;

-- Whether the browser has shown the current token. Until then, the response that carried it may have been lost.
alter table remembered_computer add column delivered boolean default true not null;
