import { once } from 'node:events';
import { type CommandResult, command } from '../../lib/command/command.js';
import { value } from '../../lib/os/arguments/option.js';
import { systemClock } from '../../lib/os/time/clock.js';

const LISTEN = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/;
const MAX_PORT = 65_535;

export const crmExporter = command({
  name: 'crm_exporter',
  summary: 'serve Prometheus metrics and role checks for load balancers',
  usage: '--listen ADDRESS:PORT',
  description:
    'A read-only HTTP service without authentication. /metrics describes the cluster as this node sees it. ' +
    '/resources/ID/started, /promoted and /unpromoted answer 200 if the resource has that role on this node and ' +
    'the node has quorum, and otherwise 503.',
  options: { listen: value('ADDRESS:PORT', 'Listen on this address and port, such as 127.0.0.1:9665 or [::]:9665') },
  async run(args, context): Promise<CommandResult<undefined>> {
    const given = args.last('listen')?.value ?? '';
    const [, bracketed, host = bracketed, port] = LISTEN.exec(given.trim()) ?? [];
    if (!(Number(port) >= 1 && Number(port) <= MAX_PORT))
      return { exit: 'USAGE', errors: [`${context.program}: invalid --listen '${given}': expected ADDRESS:PORT`] };
    const { exporterServer } = await import('./server.js');
    const server = exporterServer(context.env, systemClock, (text) => context.warn(text));
    try {
      await once(server.listen(Number(port), host), 'listening');
    } catch (error) {
      return { exit: 1, errors: [`${context.program}: cannot listen on ${given}: ${(error as Error).message}`] };
    }
    context.warn(`Listening on ${given}\n`);
    await once(server, 'close');
    return {};
  },
  render: { text: () => '', xml: () => [] },
});
