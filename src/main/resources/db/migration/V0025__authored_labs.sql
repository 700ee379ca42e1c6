-- A lab that an instructor writes in the browser. Its published revisions and previews are in lab_revision.
-- draft_version counts the changes to its files. revision and revision_hash describe what was published last.
create table authored_lab (
    id            varchar(100) primary key,
    owner_id      bigint not null references person (id) on delete cascade,
    title         varchar(200) not null,
    draft_version bigint not null,
    changed_at    timestamp with time zone not null,
    revision      integer default 0 not null,
    revision_hash varchar(64) default '' not null,
    preview_hash  varchar(64) default '' not null,
    deleted_at    timestamp with time zone
);

create index authored_lab_by_owner on authored_lab (owner_id);

-- version is the draft_version at which the file was last written.
create table authored_lab_file (
    lab_id  varchar(100) not null references authored_lab (id) on delete cascade,
    path    varchar(200) not null,
    content varchar(200000) not null,
    version bigint not null,
    primary key (lab_id, path)
);

-- The latest quick and full check of a draft, and the queue of those that have yet to run.
create table authored_lab_check (
    lab_id        varchar(100) not null references authored_lab (id) on delete cascade,
    kind          varchar(10) not null,
    draft_version bigint not null,
    state         varchar(10) not null,
    progress      integer not null,
    touched_at    timestamp with time zone not null,
    report        varchar(4000000) not null,
    primary key (lab_id, kind)
);

create index authored_lab_check_by_state on authored_lab_check (state, kind);

-- The revision of a lab that a class is offered, and the draft_version from which it was published.
create table lab_publication (
    lab_id        varchar(100) not null references authored_lab (id) on delete cascade,
    class_id      bigint not null references course_class (id) on delete cascade,
    hash          varchar(64) not null references lab_revision (hash),
    draft_version bigint not null,
    practice      boolean not null,
    primary key (lab_id, class_id)
);

create index lab_publication_by_class on lab_publication (class_id);
