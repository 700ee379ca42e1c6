-- The names and IDs that an entry records for its learner, for erasure: one per line, as label, tab and value.
-- Null in other entries and in all earlier ones, whose hashes therefore stay valid.
alter table audit_entry add column personal_terms varchar(10000);
