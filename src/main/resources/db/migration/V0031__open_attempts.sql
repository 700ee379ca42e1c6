-- Every server looks up the open exam attempts once a second.
create index attempt_by_mode_and_submission on attempt (mode, handed_in_at);
