import type { PcsdHost, ServiceName } from '../../lib/pcsd/host.js';

export const NOW = Date.UTC(2026, 0, 1);
const ALONE = 'Node ID: 1\nQuorate: Yes\nHighest expected: 1\n 1 1 NR n1\n';

/** A pcsd host with fake files and services. */
export class FakeHost implements PcsdHost {
  readonly files = new Map<string, string>();
  readonly running = new Set<ServiceName>();
  readonly enabled = new Set<ServiceName>();
  readonly read = (path: string) => (this.files.has(path) ? Buffer.from(this.files.get(path) as string) : undefined);
  readonly write = (path: string, content: string | Uint8Array) => {
    this.files.set(path, Buffer.from(content).toString('utf8'));
  };
  readonly remove = (path: string) => {
    for (const each of this.files.keys()) if (each === path || each.startsWith(`${path}/`)) this.files.delete(each);
  };
  readonly kind = (path: string) => (this.files.has(path) ? ('other' as const) : undefined);
  readonly list = (directory: string) =>
    [...this.files.keys()]
      .filter((path) => path.startsWith(`${directory}/`))
      .map((path) => path.slice(directory.length + 1));
  readonly state = async (service: ServiceName) => ({
    installed: true,
    enabled: this.enabled.has(service),
    running: this.running.has(service),
  });
  readonly control = async (service: ServiceName, verb: string) => {
    if (verb === 'start') this.running.add(service);
    if (verb === 'stop') this.running.delete(service);
    if (verb === 'enable') this.enabled.add(service);
    if (verb === 'disable') this.enabled.delete(service);
    return { status: 0, output: '' };
  };
  /** The lock is always free, ACLs are off, and a running Corosync is alone. */
  readonly run: PcsdHost['run'] = async (program, args) => {
    if (args[2] === 'swap-lock') return { status: 0, output: '', stdout: args[4] ?? '' };
    if (args[2] === 'private-directory' || args[2] === 'delete-certificate') return { status: 0, output: '' };
    if (program === 'crm_attribute') return { status: 0, output: 'false' };
    const reportsVotes = program === 'corosync-quorumtool' && this.running.has('corosync');
    return reportsVotes ? { status: 0, output: ALONE } : { status: 1, output: '' };
  };
  readonly version = async () => '1.0';
  readonly now = () => NOW;
  readonly log = () => {};
}
