import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { labNode, openLab } from './open.js';

export const KILL = command({
  name: 'kill',
  summary: 'Power off a node',
  help: 'Kills all its processes and keeps its files. `start` boots it again.',
  grammar: labNode,
  run(node, session) {
    openLab(session).kill(node);
    return remarks(`${node} is powered off`);
  },
});

export const FREEZE = command({
  name: 'freeze',
  summary: 'Freeze a node to simulate a hang',
  grammar: labNode,
  run(node, session) {
    openLab(session).freeze(node);
    return remarks(`${node} is frozen`);
  },
});

export const THAW = command({
  name: 'thaw',
  summary: 'Resume a frozen node',
  grammar: labNode,
  run(node, session) {
    openLab(session).thaw(node);
    return remarks(`${node} has resumed`);
  },
});

export const START = command({
  name: 'start',
  summary: 'Start the cluster on a node',
  help: 'If Corosync is not running on the node, the node is rebooted, which kills any leftover processes.',
  grammar: labNode,
  async run(node, session) {
    await openLab(session).start(node);
    return remarks(`${node} starts`);
  },
});

export const STOP = command({
  name: 'stop',
  summary: 'Stop the cluster on a node, after its resources have moved away',
  grammar: labNode,
  async run(node, session) {
    await openLab(session).stop(node);
    return remarks(`${node} has stopped`);
  },
});
