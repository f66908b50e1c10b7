import type { Member } from '../../../lib/clients/membership/membership.js';
import { GUEST, REMOTE } from './configuration.js';
import type { Faults } from './faults.js';
import { move, replaceExtra, targetRole, ticket } from './operator.js';
import type { Oracle } from './oracle.js';
import type { Site } from './site.js';

/** The faults that need some feature of the cluster. */
export function featureFaults(site: Site, oracle: Oracle, faults: Faults, node: Member): Record<string, () => unknown> {
  const { random, configuration } = site;
  const { hasVm, remote, guest, lossPolicy, promotionScores, agentSetsScores } = configuration;
  const machine = site.machines.get(node.id);
  const soon = (act: () => unknown) => site.timeline.after(random.between(100, 2000), act);
  return {
    ...(hasVm && {
      'migrate vm here, and lose its source': () => {
        site.reality.onMigrated = (source) => faults.loseSource(source);
        return site.change(machine, move('vm', node));
      },
      'migrate vm here, and redirect it meanwhile': () => {
        faults.slowDown('vm', 'migrate_to', () => void site.change(site.dc, move('vm', random.pick(site.nodelist))));
        return site.change(machine, move('vm', node));
      },
    }),
    ...(remote && {
      'enable r anew, and lose the host of its connection during the start': () => {
        faults.slowDown('r', 'start', (place) => soon(() => faults.crash(site.remotes.get(place)?.host ?? place)));
        site.timeline.after(3000, () => void site.change(site.dc, targetRole('r', 'Started')));
        return site.change(machine, targetRole('r', 'Stopped'));
      },
      'the remote node reboots': () => {
        oracle.fencing.blame(REMOTE);
        site.powerOff(REMOTE);
        faults.bootSoon(REMOTE);
      },
    }),
    ...(guest && {
      'the guest node reboots': () => {
        site.powerOff(GUEST);
        faults.bootSoon(GUEST);
      },
      'move the guest node here': () => site.change(machine, move('box', node)),
    }),
    ...(lossPolicy && {
      'revoke the ticket': () => {
        oracle.ticket.revoking();
        return site.change(machine, ticket(false));
      },
      'grant the ticket': () => site.change(machine, ticket(true)),
    }),
    ...(promotionScores &&
      agentSetsScores && { 'its promotion score changes': () => site.scores.set(node.name, 10 + random.below(200)) }),
    ...(configuration.hasExtra && {
      'delete x': () => site.change(machine, replaceExtra(configuration, undefined)),
      'rename x to y': () => site.change(machine, replaceExtra(configuration, 'y')),
      'add x again': () => site.change(machine, replaceExtra(configuration, 'x')),
    }),
    ...(site.qdevice && { 'the quorum device fails or returns': () => site.switchQdevice(!site.qdevice?.isUp) }),
  };
}
