import { type CommandResult, command } from '../lib/command/command.js';
import { nameOfNodeId } from '../lib/command/node-id.js';
import { value } from '../lib/os/arguments/option.js';

/** The total timeout for all devices. The fencer enforces it, not counting time that the cluster layer is stalled. */
const FENCING_TIMEOUT_MS = 300_000;

/**
 * dlm_controld runs this to fence a lost node before it recovers that node's locks. DLM's own dlm_stonith uses
 * Pacemaker's fencer protocol, which our fencer does not support.
 */
export const dlmStonith = command({
  name: 'dlm_stonith',
  summary: 'request fencing of a node for the distributed lock manager',
  description: 'dlm_controld runs it and passes the target on standard input: "node=ID", "fail_time=SECONDS".',
  formats: ['text', 'none'],
  options: {
    node: value('ID', 'Node to be fenced', { short: 'n' }),
    time: value('SECONDS', 'Failure time in seconds since 1970; any later fencing satisfies the request', {
      short: 't',
    }),
  },
  async run(args, context): Promise<CommandResult<undefined>> {
    const input = args.has('node') ? '' : await context.stdin();
    const inputField = (name: string): string | undefined => new RegExp(`^${name}=(.*)$`, 'm').exec(input)?.[1]?.trim();
    const id = args.value('node') ?? inputField('node');
    if (id === undefined) return { exit: 'USAGE', errors: ['dlm_stonith: no node specified: use --node ID'] };
    const failedAt = Number(args.value('time') ?? inputField('fail_time') ?? Number.NaN) * 1000;
    const target = await nameOfNodeId(id, context);
    const fencer = await context.fencer();
    const history = await fencer.history(target);
    const isDown = history.some(
      ({ state, action, completedAt = 0 }) => state === 'success' && action !== 'on' && completedAt >= failedAt,
    );
    const result = isDown ? undefined : await fencer.fence({ target, action: 'reboot', timeout: FENCING_TIMEOUT_MS });
    fencer.close();
    if (result?.state === 'failed')
      return { exit: 'ERROR', errors: [`dlm_stonith: ${target} was not fenced: ${result.reason ?? 'see the log'}`] };
    return {};
  },
  render: { text: () => '', xml: () => [] },
});
