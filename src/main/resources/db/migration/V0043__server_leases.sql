-- When each server counts as gone. An attempt_lease that expires at 'infinity' lasts as long as its server's row,
-- so a renewal updates one row and not one per attempt. Unused on H2.
create table server_lease (
    server_id  varchar(100) primary key,
    expires_at timestamp with time zone not null
);
