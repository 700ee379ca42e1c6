import { inOrder } from '../live/merge-patch.js';
import { seen, type HostView, type MapView, type PoolVolumeView, type SeenBy, type VmView, type VolumeView, type WitnessView } from './view.js';

/** What a screen reader says: name, state, place. */
export function hostWords(view: MapView, name: string, host: HostView, by: SeenBy): string {
  const counts = by === 'truth' ? (host.counts?.truth ?? host.counts?.belief) : host.counts?.belief;
  const vms = counts?.reduce((sum, c) => sum + c.count, 0) ?? Object.values(view.vms).filter((vm) => vm.host === name).length;
  const states = counts ? `: ${counts.map((c) => `${c.count} ${c.word}`).join(', ')}` : '';
  const part = (host.site ? `, in ${host.site}` : '') + (host.part && host.part !== host.site ? `, ${host.part}` : '');
  const vote = host.vote === undefined ? (host.clustered ? '' : ', standalone') : `, vote ${host.vote}`;
  const load = [host.cpu && `CPU ${host.cpu.text}`, host.memory && `memory ${host.memory.text}`].filter(Boolean).join(', ');
  const switches = (host.switches ?? []).map((s) => `; virtual switch ${s.name}, ${s.state.word}${s.uplinks.map((u) => `, ${u.name} ${u.state.word}`).join('')}`).join('');
  const drives = view.drives?.[name];
  const local = drives ? `; ${drives.summary}${drives.data ? `, ${drives.data.word}` : ''}` : '';
  return `Host ${name}, ${seen(host, by).word}${part}${vote}, ${vms === 1 ? '1 VM' : `${vms} VMs`}${states}${load ? `, ${load}` : ''}${switches}${local}`;
}

export function vmWords(view: MapView, name: string, vm: VmView, by: SeenBy): string {
  if (vm.kind === 'broker') return `Hyper-V Replica Broker ${name}, ${seen(vm, by).word}, on ${vm.host}`;
  const moving = view.migrations[name];
  // How far it is would change the name several times a second.
  const where = moving ? `on ${moving.from}, migrating to ${moving.to}` : `on ${vm.host}`;
  return `VM ${vm.title ?? name}, ${vm.kind ? `${vm.kind}, ` : ''}${seen(vm, by).word}, ${vm.memory}, ${where}`;
}

export function heldWords(name: string, vm: VmView, host: string): string {
  return `${vm.memory} reserved on ${host} for ${name}`;
}

export function volumeWords(name: string, volume: VolumeView, by: SeenBy, pooled?: PoolVolumeView): string {
  const coordinator = volume.coordinator ? `, coordinator node ${volume.coordinator}` : '';
  const copies = pooled ? `; ${[pooled.resiliency, pooled.status.word, pooled.tolerance].filter(Boolean).join('; ')}` : '';
  return `Volume ${name}, ${seen(volume, by).word}, ${volume.usedText}${coordinator}${copies}`;
}

export const witnessWords = (w: WitnessView): string => `Witness ${w.name}, ${w.note}, vote ${w.vote}`;

export function mapWords(view: MapView, by: SeenBy): string {
  const hosts = inOrder(view.hosts).map(([name, host]) => `${name} ${seen(host, by).word}`);
  const moves = inOrder(view.migrations).map(([name, m]) => `${name} migrating from ${m.from} to ${m.to}`);
  const parts = inOrder(view.parts).map(([name, p]) => `${name}: ${p.state.word}, ${p.votes}`);
  const arrows = Object.entries(view.replicas ?? {}).map(([sides, r]) => `replication from ${sides}, ${[`${r.vms}: ${r.health.word}`, ...r.details].join(', ')}`);
  const eyes = by === 'truth' ? 'actual state' : 'cluster view';
  return `${view.title ?? 'Environment'}, ${eyes}: ${[...parts, ...hosts, ...moves, ...arrows].join('; ')}`;
}
