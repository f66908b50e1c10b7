import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { labNode, openLab } from './open.js';

export const KILL = command({
  name: 'kill',
  summary: 'Cut the power of a node',
  help: 'All its processes are gone at once; its files stay. `start` boots it again.',
  grammar: labNode,
  run(node, session) {
    openLab(session).kill(node);
    return remarks(`${node} is dead`);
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
    return remarks(`${node} goes on`);
  },
});

export const START = command({
  name: 'start',
  summary: 'Start the cluster on a node',
  help: 'One whose Corosync does not run is booted anew: what was left running there ends.',
  grammar: labNode,
  run(node, session) {
    openLab(session).start(node);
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
