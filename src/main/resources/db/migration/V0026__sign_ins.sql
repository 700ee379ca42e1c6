-- Lets a sign-in outlive the server process. The token is the SHA-256 hash of a cookie that ends with the browser.
create table sign_in (
    token_hash varchar(64) primary key,
    person_id  bigint not null references person (id) on delete cascade,
    expires_at timestamp with time zone not null
);

create index sign_in_by_person on sign_in (person_id);
