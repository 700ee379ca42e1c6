import type { ClockView } from '../live/clock.js';
import type { StateView } from '../fabric-map/view.js';

// The contract of <replica-grounds>. Each interface has a record in io.faultline.ui.fabric. Times are microseconds, amounts bytes.

export interface Ground {
  name: string;
  state: StateView;
  note: string;
}

/** Two places; they keep their sides, whichever way changes go. */
export interface CrossingView {
  order: number;
  left: Ground;
  right: Ground;
  line: StateView;
  /** Speed and latency of a line that is described. */
  note?: string;
}

/** A VM of a relationship, and its host. */
export interface End {
  /** Name of the thing, which only it has. */
  vm: string;
  host: string;
  state: StateView;
  /** Its host does not run. */
  gone?: boolean;
}

/** What was written and is not there yet: `bytes` at `at`, and `rate` more a second. */
export interface Log {
  bytes: number;
  at: number;
  rate: number;
  /** Up to when the other side has everything. */
  arrived: number;
  /** Up to when it is on its way. */
  closed?: number;
}

/** `left` bytes at `since`, falling at `rate`. */
export interface Sent {
  what: string;
  bytes: number;
  left: number;
  since: number;
  rate: number;
}

export interface ShippedView {
  order: number;
  crossing: string;
  /** Its primary is at the right. */
  back?: boolean;
  title: string;
  primary: End;
  replica: End;
  health: StateView;
  reasons: string[];
  stage: string;
  /** The other side has a copy that could take over. */
  covered: boolean;
  interval: number;
  log: Log;
  shipment?: Sent;
  points: Array<{ at: number; consistent?: boolean }>;
  /** Somebody has failed over, and this is gone. */
  lost?: { micros: number; bytes: number };
}

export interface ReplicasView {
  clock: ClockView;
  crossings: Record<string, CrossingView>;
  vms: Record<string, ShippedView>;
  rest: { vms: number; bytes: number; at: number; rate: number };
  /** Names the VMs beside a primary that have no replica, in a sentence. */
  unprotected?: string;
}
