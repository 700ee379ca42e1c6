-- Settings that an instructor changes in the browser. A missing row means the default.
create table server_setting (
    name          varchar(100) not null primary key,
    setting_value varchar(2000) not null
);

-- Guests are rows of person with the role GUEST. They are counted and checked for expiry regularly.
create index person_by_role on person (role, created_at);
