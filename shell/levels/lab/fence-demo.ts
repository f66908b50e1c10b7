import { CibError } from '../../../cib/result/error.js';
import { queryingDaemons } from '../../connection.js';
import { optional } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { labNode, openLab } from './open.js';

const FENCING_TIMEOUT_MS = 60_000;

export const FENCE_DEMO = command({
  name: 'fence-demo',
  summary: 'Freeze a node and watch the cluster fence it',
  help:
    'A frozen node may still run its resources, so it must be fenced before they are recovered. Another node ' +
    'reboots it with the `fence_lab` agent. Requires a fence_lab resource and fencing-enabled=true; the `npm ' +
    'start` lab has both.',
  effect: 'operates',
  grammar: optional(labNode),
  async run(given, session) {
    const lab = openLab(session);
    const states = await lab.status();
    const running = states.filter(({ state }) => state === 'running');
    const [target] = given === undefined ? running.map(({ node }) => node).reverse() : [lab.check(given)];
    const witness = running.find(({ node }) => node !== target)?.node;
    if (target === undefined || witness === undefined)
      throw new CibError('EINVAL', 'fencing requires at least two running nodes');
    const fencer = await queryingDaemons(lab.layout.environment(witness, session.env)).fencer();
    try {
      if ((await fencer.devices(target)).length === 0)
        throw new CibError('ENXIO', `no fencing device for ${target}: crm configure primitive power stonith:fence_lab`);
      const fenced = new Promise<string>((resolve, reject) => {
        fencer.onClosed(() => reject(new CibError('ENOTCONN', `${witness} is also down`)));
        fencer.onEvent((event) => {
          if (event.kind === 'fenced' && event.action.target === target && event.action.state === 'success')
            resolve(event.action.delegate ?? witness);
        });
        setTimeout(() => reject(new CibError('ETIME', `${target} was not fenced`)), FENCING_TIMEOUT_MS).unref();
      });
      session.narrate(`${target} is frozen: it is unresponsive and may still run its resources\n`);
      lab.freeze(target);
      const by = await fenced;
      session.narrate(`${by} has fenced it (reboot): its resources can be recovered elsewhere\n`);
    } finally {
      fencer.close();
    }
    await lab.waitForIdle(FENCING_TIMEOUT_MS);
    return remarks(`${target} was fenced and has rejoined`);
  },
});
