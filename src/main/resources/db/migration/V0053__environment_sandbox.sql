-- The sandbox that an environment was last started as or edited from. Its commands are offered at the next start.
alter table saved_environment add column sandbox_id bigint;

alter table saved_environment add constraint saved_environment_sandbox
    foreign key (sandbox_id) references attempt (id) on delete set null;

create index saved_environment_by_sandbox on saved_environment (sandbox_id);
