rule: DCS-004
reports:
  - case: one guest
    facts:
      - GuestSupport: { unsupported: 1 }
    state: warning
    says: 'may still run'
  - case: one that is off
    facts:
      - GuestSupport: { unsupported: 1, poweredOff: 1 }
    state: warning
    says: 'Powered off'
silent:
  - case: none
    facts:
      - GuestSupport: { unsupported: 0 }
