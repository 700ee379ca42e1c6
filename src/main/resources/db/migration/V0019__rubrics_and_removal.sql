-- The rubrics that an instructor edited, as JSON by check ID. Empty while those of the lab apply.
alter table assignment add column rubrics varchar(1000000) default '' not null;

-- A removed assignment is hidden at once. Its attempts remain assigned work, with their deadlines and withheld results,
-- until the removal can no longer be undone; only then is taken_back_at set.
alter table assignment add column removed_at timestamp with time zone;

update assignment set removed_at = taken_back_at;
