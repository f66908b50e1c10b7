import { type Command, command } from '../../level.js';
import { remarks } from '../../result.js';
import { labNode, openLab } from './open.js';

const nodeCommand = (
  name: 'kill' | 'freeze' | 'thaw' | 'start' | 'stop',
  outcome: string,
  about: Pick<Command, 'summary' | 'help'>,
): Command<string> =>
  command({
    name,
    ...about,
    effect: 'operates',
    grammar: labNode,
    async run(node, session) {
      await openLab(session)[name](node);
      return remarks(`${node} ${outcome}`);
    },
  });

export const KILL = nodeCommand('kill', 'is powered off', {
  summary: 'Power off a node',
  help: 'Kills all its processes and keeps its files. If the other nodes fence it with a reboot, the default action, it is back within seconds. Otherwise `start` boots it again. To keep a node down, use `stop`, or set `fencing-action=off` first.',
});

export const FREEZE = nodeCommand('freeze', 'is frozen', { summary: 'Freeze a node to simulate a hang' });

export const THAW = nodeCommand('thaw', 'has resumed', { summary: 'Resume a frozen node' });

export const START = nodeCommand('start', 'starts', {
  summary: 'Start the cluster on a node',
  help: 'If Corosync is not running on the node, the node is rebooted, which kills any leftover processes.',
});

export const STOP = nodeCommand('stop', 'has stopped', {
  summary: 'Stop the cluster on a node, after its resources have moved away',
});
