import type { Member } from '../../../lib/clients/membership/membership.js';
import type { Faults } from './faults.js';
import { DAEMONS } from './machine.js';
import { move, parameter, refresh, standby, targetRole } from './operator.js';
import type { Site } from './site.js';

/** Pairs of faults that independent draws would hardly ever bring together. */
export function races(site: Site, faults: Faults, node: Member): Record<string, () => unknown> {
  const { random, timeline, configuration } = site;
  const soon = (act: () => unknown, within = 3000) => timeline.after(random.between(0, within), act);
  const anyNode = (): Member => random.pick(site.nodelist);
  const resource = random.pick(configuration.exclusive);
  const any = random.pick([...configuration.exclusive, ...configuration.cloned]);
  const loseDc = () => {
    const dc = site.dc?.node;
    const host = site.nodelist.find(({ name }) => name === site.remote.host);
    if (host && random.chance(0.5)) faults.crash(host.name);
    else if (dc)
      random.pick([
        () => faults.crash(dc.name),
        () => faults.fence(dc, 10_000),
        () => faults.kill(dc, 'controller', 0),
      ])();
  };
  const [change, changeOfMind] = random.pick([
    [targetRole(resource, 'Stopped'), targetRole(resource, 'Started')],
    [move(resource, node), move(resource, anyNode())],
    [standby(node, true), standby(node, false)],
    [parameter(any, random.below(100)), standby(anyNode(), true)],
  ] as const);
  return {
    ...(configuration.levels.length > 0 &&
      configuration.fenceAgentMs.metadata > 0 && {
        'its fencer restarts, and gets a request at once': () => {
          faults.kill(node, 'fencer', 0);
          soon(() => faults.fence(anyNode(), 0, node), 1500);
        },
      }),
    'an operator reconsiders during a slow operation, and the DC may be lost': () => {
      faults.slowDownOne(() => {
        soon(() => (random.chance(0.8) ? site.change(site.dc, changeOfMind) : refresh(site, any)), 1000);
        if (random.chance(0.8)) soon(loseDc);
      });
      return site.change(site.dc, change);
    },
    'a is enabled again during its slow stop, and the DC is lost': () => {
      faults.slowDown('a', 'stop', () => {
        void site.change(site.dc, targetRole('a', 'Started'));
        soon(loseDc);
      });
      return site.change(site.dc, targetRole('a', 'Stopped'));
    },
    'a resource is refreshed where it runs, and that node goes to standby': () => {
      const places = site.reality.places(any);
      const place = places.find((name) => site.reality.of(name).get(any) === 'promoted') ?? places[0];
      const host = site.nodelist.find(({ name }) => name === place) ?? node;
      // Both changes reach one transition if they are made during another.
      faults.slowDownOne(() => {
        refresh(site, any, host);
        void site.change(site.dc, standby(host, true));
      });
      return site.change(site.dc, parameter(resource, random.below(100)));
    },
    'a node fails during an operation on it, or on its remote node': () => {
      faults.slowDownOne((place) => {
        const name = site.remotes.get(place)?.host ?? place;
        soon(() => faults.crash(name));
      });
      return site.change(site.dc, parameter(any, random.below(100)));
    },
    'executors die during a slow operation': () => loseExecutors(site, faults, resource, node),
    'a daemon dies during its delayed reboot': () => {
      faults.fence(node, 10_000);
      soon(() => faults.kill(node, random.pick(['fencer', random.pick(DAEMONS)]), 0), 10_000);
    },
    "the DC's fencer dies between a node's reboot and the device's answer, while the others lag": () => {
      // The request is to outlive that fencer, and the node to get a resource as soon as it has joined.
      const [victim = node, origin = node] = random.shuffle(site.nodelist.filter((each) => each !== site.dc?.node));
      site.power.answerDelay = random.between(10_000, 20_000);
      void site.change(site.dc, move('a', victim));
      faults.fence(victim, 0, origin);
      faults.afterNextBoot(victim.name, () => {
        site.power.answerDelay = undefined;
        timeline.after(random.between(1000, 5000), () => loseFencerOfDc(site, faults));
      });
    },
  };
}

/** While the DC waits for an idle node to respawn its daemons, the busy one can rejoin unfenced. */
export function loseExecutors(site: Site, faults: Faults, resource: string, other: Member): void {
  const { random, timeline } = site;
  const action = resource === 'vm' ? 'migrate_to' : random.pick(['start', 'start', 'stop']);
  faults.slowDown(resource, action, (place) => {
    void site.change(site.dc, move(resource, random.pick(site.nodelist.filter(({ name }) => name !== place))));
    timeline.after(random.between(0, 2000), () => {
      const idle = random.shuffle(site.nodelist).find((node) => node.name !== place && node !== site.dc?.node);
      for (const name of new Set([idle?.name ?? place, place])) faults.killExecutor(name);
    });
  });
  void site.change(site.dc, resource === 'vm' ? move(resource, other) : parameter(resource, random.below(100)));
}

function loseFencerOfDc({ dc, machines, timeline, random }: Site, faults: Faults): void {
  if (dc) faults.kill(dc.node, 'fencer', 0);
  const others = [...machines.values()].filter((other) => other !== dc).map(({ processes }) => processes.get('fencer'));
  for (const fencer of others) fencer?.freeze();
  timeline.after(random.between(0, 6000), () => {
    for (const fencer of others) fencer?.thaw();
  });
}
