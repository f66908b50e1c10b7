import { CibError } from '../../../cib/result/error.js';
import { connectFencer } from '../../../daemon/clients/fencer/live.js';
import { optional } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { labNode, openLab } from './open.js';

/** Milliseconds until the cluster should have dealt with it. */
const PATIENCE = 60_000;

export const FENCE_DEMO = command({
  name: 'fence-demo',
  summary: 'Freeze a node and watch the cluster fence it',
  help: 'A frozen node may still hold its resources, so they may start elsewhere only once its power was cut. The others do that by the fence agent `fence_lab`, and the node boots again. The cluster needs a resource of it, and stonith-enabled=true: that of `npm start` has both.',
  grammar: optional(labNode),
  async run(given, session) {
    const lab = openLab(session);
    const states = await lab.status();
    const running = states.filter(({ state }) => state === 'running');
    const [target] = given === undefined ? running.map(({ node }) => node).reverse() : [lab.check(given)];
    const witness = running.find(({ node }) => node !== target)?.node;
    if (target === undefined || witness === undefined)
      throw new CibError('EINVAL', 'two nodes must run: one is fenced by the other');
    const fencer = await connectFencer(lab.layout.environment(witness, session.env), 'crm');
    try {
      if ((await fencer.devices(target)).length === 0)
        throw new CibError('ENXIO', `nothing can fence ${target}: crm configure primitive power stonith:fence_lab`);
      const fenced = new Promise<string>((resolve, reject) => {
        fencer.onClosed(() => reject(new CibError('ENOTCONN', `${witness} has gone, too`)));
        fencer.onEvent((event) => {
          if (event.kind === 'fenced' && event.action.target === target && event.action.state === 'success')
            resolve(event.action.delegate ?? witness);
        });
        setTimeout(() => reject(new CibError('ETIME', `nobody has fenced ${target}`)), PATIENCE).unref();
      });
      session.narrate(`${target} hangs: it says nothing, and may still hold its resources\n`);
      lab.freeze(target);
      const by = await fenced;
      session.narrate(`${by} has cut its power and switched it on again: its resources may start elsewhere\n`);
    } finally {
      fencer.close();
    }
    await lab.settled(PATIENCE);
    return remarks(`${target} was fenced, and is back`);
  },
});
