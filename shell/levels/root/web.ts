import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { CibError } from '../../../cib/result/error.js';
import { commandFor } from '../../../lib/os/processes/subdaemon.js';
import { withOptions } from '../../grammar/options.js';
import { onCancel } from '../../interruption.js';
import { command } from '../../level.js';

const MAX_PORT = 65_535;

const OPTIONS = {
  port: { flags: ['-p', '--port'], value: 'PORT', number: true, summary: 'listen on this port (default: a free one)' },
} as const;

export const WEB = command({
  name: 'web',
  later: true,
  summary: 'Serve the web UI on loopback and print a login link',
  help: `Serves until Ctrl-C is pressed. It needs no pcsd, and also works on a cluster that Pacemaker runs. The link logs in once, with your rights. To open it on another machine, forward the port with \`ssh -L PORT:127.0.0.1:PORT NODE\`.`,
  examples: ['web', 'web --port 8224'],
  effect: 'local',
  grammar: withOptions(OPTIONS),
  needsLive: true,
  async run({ options: { port = '0' } }, session) {
    if (Number(port) > MAX_PORT) throw new CibError('EINVAL', `Invalid port '${port}': expected 0 to ${MAX_PORT}`);
    if (session.answer) throw new CibError('ENOTSUP', 'this command has only text output');
    await (await session.cib()).call({ operation: 'query', options: { noChildren: true } });
    // The server exits when its input closes, so it does not outlive this process.
    const [file, ...args] = commandFor('metronome-web');
    const server = spawn(file, [...args, port], { env: { ...session.env, METRONOME_ARGV0: undefined } });
    onCancel(async () => void server.stdin.end());
    createInterface(server.stdout).on('line', (link) => session.say('info', `Web UI: ${link}`));
    const [errors, [status]] = await Promise.all([text(server.stderr), once(server, 'exit')]);
    if (status) throw new CibError('EIO', errors.trim());
  },
});
