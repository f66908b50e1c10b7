/** The faults that every recipe meets. Each strikes the host that has the service's address. */
import type { Test } from 'tap';
import { type Client, RECOVERY_TIMEOUT_MS } from '../../harness/debian/client.js';
import type { DebianHosts } from '../../harness/debian/hosts.js';
import { DatabaseWriter } from '../../harness/debian/mariadb.js';
import { eventually } from '../../harness/eventually.js';
import { fillDisk, freeDisk } from './disks.js';

/** Where a fault strikes. */
export interface Site {
  readonly hosts: DebianHosts;
  readonly victim: string;
  /** Another host, for the operator's commands. */
  readonly survivor: string;
  readonly client: Client;
  /** A script that prints the process ids of the service. */
  readonly processes: string;
  /** The disk that holds the victim's data. */
  readonly disk: string;
}

export interface Fault {
  /** Resolves once a request can succeed only if the service has survived the fault, or has been restored. */
  inject(site: Site): Promise<unknown>;
  /** Ends an action that the fault keeps running. Until then, the cluster cannot become idle. */
  release?(t: Test, site: Site): Promise<unknown>;
  /** Removes what is left of the fault. */
  repair?(site: Site): Promise<unknown>;
}

/** Waits until the victim has been fenced, and has booted again. */
export async function rebooted({ hosts, victim }: Site): Promise<void> {
  await eventually(`${victim} is fenced`, () => hosts.fenced.includes(`reboot ${victim}`), RECOVERY_TIMEOUT_MS);
  await hosts.boot(victim);
}

const signal = (name: string): Fault => ({
  inject: ({ hosts, victim, processes }) =>
    // Only the main process, which comes first, is sure to exist still.
    hosts.run(victim, `set -- $(${processes}); kill -${name} $1; shift; kill -${name} "$@" || true`),
});

export const FAULTS = {
  'power-cut': {
    async inject(site) {
      await site.hosts.crash(site.victim);
      await rebooted(site);
    },
  },

  /** Clients and the fence device still reach the victim. It boots alone, and then meets the others. */
  'cut-network': {
    async inject(site) {
      site.hosts.cut(site.victim);
      await rebooted(site);
      site.hosts.heal();
    },
  },

  'frozen-node': {
    async inject(site) {
      site.hosts.freeze(site.victim);
      await rebooted(site);
    },
  },

  'killed-service': signal('KILL'),
  'frozen-service': signal('STOP'),

  'full-disk': {
    async inject({ client, disk }) {
      fillDisk(disk);
      if (client instanceof DatabaseWriter) await client.refused();
    },
    repair: async ({ disk }) => freeDisk(disk),
  },

  /**
   * A power cut while all devices hang. The victim monitors another host's device, which must then start elsewhere.
   * The devices recover, but never answer the monitor, the start and the fencing that hung.
   */
  'hung-fence-device': {
    async inject(site) {
      const { hosts, victim, survivor } = site;
      const { powerSwitch } = hosts;
      const hung = (request: string, from = 0) => powerSwitch.unanswered.includes(request, from);
      await hosts.run(survivor, `crm -w configure location on-victim fence-${survivor} inf: ${victim}`);
      await hosts.until(survivor, `crm_resource --locate -r fence-${survivor}`, new RegExp(`running on: ${victim}`));
      powerSwitch.hangs = true;
      await eventually("a monitor of the victim's device hangs", () => hung(`monitor ${victim}`));
      await hosts.crash(victim);
      const before = powerSwitch.unanswered.length;
      await eventually('a fencing hangs', () => hung(`reboot ${victim}`), RECOVERY_TIMEOUT_MS);
      // A device's start calls the agent's monitor.
      await eventually("the other device's start hangs", () => hung(`monitor ${survivor}`, before));
      powerSwitch.hangs = false;
      await rebooted(site);
    },
    async release(t, { hosts, survivor }) {
      const status = await hosts.run(survivor, 'crm_mon -1rf');
      t.match(status, new RegExp(`fence-${survivor}\\s.*Starting`), "the other device's start still hangs");
      t.notMatch(status, new RegExp(`fence-${survivor}: .*fail-count`), 'it has not timed out');
      hosts.powerSwitch.disconnect();
    },
    repair: ({ hosts, survivor }) =>
      hosts.run(survivor, "crm configure delete on-victim; stonith_admin --cleanup --history '*'"),
  },
} satisfies Record<string, Fault>;

export type FaultName = keyof typeof FAULTS;
