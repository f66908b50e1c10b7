/** The steps that break a service, daemon or host, and those that repair it. */

import { AGENT_FAULTS } from '../choices.js';
import type { Cluster } from './cluster.js';
import { REMOTE } from './configuration.js';
import { type Day, type Draw, nodesRunning, type StepKinds } from './step.js';

const DAEMONS = [
  'pacemaker-controld',
  'pacemaker-based',
  'pacemaker-execd',
  'pacemaker-attrd',
  'pacemaker-fenced',
  'pacemaker-schedulerd',
  'pacemakerd',
];

/** A node whose loss keeps quorum. */
function victim({ random, configuration: { nodes, voters }, reference }: Day): string | undefined {
  const canLoseVoter = reference.members.length === voters.length;
  return random.pick(nodes.filter((node) => reference.stateOf(node) === 'up' && (canLoseVoter || node === REMOTE)));
}

const crashService: Draw = (day) => {
  const { name } = day.random.pick(day.configuration.services);
  const node = day.random.pick(nodesRunning(day, name));
  if (!node) return undefined;
  return { text: `${name} dies on ${node}`, act: ({ records }) => records.setRole(node, name, 'stopped') };
};

const breakAgent: Draw = ({ random, configuration }) => {
  const { name } = random.pick(configuration.services);
  const node = random.pick(configuration.nodes);
  const [actions, status] = random.pick(AGENT_FAULTS);
  const act = ({ records }: Cluster) => {
    for (const action of actions.split(' ')) records.injectFault(node, name, action, status);
  };
  return { text: `from now on ${actions} of ${name} exits with ${status} on ${node}`, act };
};

const repairAgents: Draw = ({ reference }) => {
  const act = (cluster: Cluster) => {
    cluster.records.removeFaults();
    return cluster.sh('crm_resource --cleanup');
  };
  return reference.records.hasFaults ? { text: 'repair the agents and clean up', act } : undefined;
};

const powerOff: Draw = (day) => {
  const node = victim(day);
  return node ? { text: `${node} loses power`, act: (cluster) => cluster.powerOff(node), minSeconds: 12 } : undefined;
};

const fence: Draw = (day) => {
  const node = victim(day);
  const origin = day.reference.members.find((member) => member !== node);
  if (!node || day.options['stonith-enabled'] === 'false') return undefined;
  const text = `stonith_admin ${day.random.pick(['--fence', '--reboot'])} ${node}`;
  return { text, act: (cluster) => cluster.sh(text, origin), minSeconds: 12 };
};

const cut: Draw = (day) => {
  const node = victim(day);
  if (!node || day.configuration.voters.length < 3 || day.options['stonith-enabled'] === 'false') return undefined;
  return { text: `${node} is cut off`, act: (cluster) => cluster.cut(node), minSeconds: 12 };
};

const shutDown: Draw = (day) => {
  const node = victim(day);
  // Pacemaker 2.1.5's remote daemon exits without stopping anything.
  if (!node || node === REMOTE) return undefined;
  return { text: `stop the daemons of ${node}`, act: (cluster) => cluster.stop(node) };
};

export const bringBack: Draw = ({ configuration, reference }) => {
  const away = configuration.nodes.filter((node) => reference.stateOf(node) !== 'up');
  const act = async (cluster: Cluster) => {
    await cluster.startAll();
    if (!away.includes(REMOTE)) return;
    await cluster.waitForIdle(5);
    await cluster.sh(`crm_resource --cleanup -r ${REMOTE}`);
  };
  return away.length > 0 ? { text: `bring back ${away.join(' ')}`, act, minSeconds: 8 } : undefined;
};

const rebootAll: Draw = ({ configuration }) => {
  const act = (cluster: Cluster) => {
    for (const node of configuration.nodes) cluster.powerOff(node);
    return cluster.startAll();
  };
  return { text: 'all hosts lose power and boot', act, minSeconds: 15 };
};

/** The clusters may have elected different DCs, so each finds its own target; its file `actions` names that. */
export const crashDaemon: Draw = (day) => {
  const turn = day.nextCrash++;
  const daemon = DAEMONS[Math.floor(turn / 2) % DAEMONS.length] as string;
  const members = day.random.shuffle(day.reference.members);
  const isOnDc = turn % 2 === 0 || members.length === 1;
  const act = async (cluster: Cluster) => {
    const dc = await cluster.dc();
    await cluster.crashDaemon(isOnDc ? dc : (members.find((node) => node !== dc) as string), daemon);
  };
  return { text: `kill -9 ${daemon} on ${isOnDc ? 'the DC' : 'a node that is not the DC'}`, act, minSeconds: 8 };
};

const crashRemoted: Draw = ({ reference }) => {
  if (reference.stateOf(REMOTE) !== 'up') return undefined;
  const act = (cluster: Cluster) => cluster.crashDaemon(REMOTE, 'pacemaker-remoted');
  return { text: `kill -9 pacemaker-remoted on ${REMOTE}`, act, minSeconds: 12 };
};

const fillDisk: Draw = (day) => {
  const { fullDisk } = day;
  if (fullDisk) {
    day.fullDisk = undefined;
    return { text: `free the disk of ${fullDisk}`, act: (cluster) => cluster.freeDisk(fullDisk) };
  }
  const node = day.random.pick(day.configuration.voters);
  day.fullDisk = node;
  return { text: `the disk of ${node} fills up`, act: (cluster) => cluster.fillDisk(node) };
};

export const FAULTS: StepKinds = {
  crashService: [3, crashService],
  breakAgent: [4, breakAgent],
  repairAgents: [3, repairAgents],
  powerOff: [3, powerOff],
  fence: [2, fence],
  cut: [1, cut],
  shutDown: [3, shutDown],
  bringBack: [12, bringBack],
  rebootAll: [1, rebootAll],
  crashDaemon: [2, crashDaemon],
  crashRemoted: [1, crashRemoted],
  fillDisk: [2, fillDisk],
};
