import t from 'tap';
import { readOptions } from '../../../daemon/cib/settings.js';

const HOME = { HOME: '/home/u' };
const XDG = { ...HOME, XDG_RUNTIME_DIR: '/xdg' };

t.test('the directory and the socket follow from the options, the environment and the user', async (t) => {
  const CASES: [args: string, env: object, isSystem: boolean, directory: string, socket: string][] = [
    ['', XDG, true, '/var/lib/pacemaker/cib', '/run/metronome/cib'],
    ['', HOME, false, '/home/u/.metronome/cib', '/home/u/.metronome/run/cib'],
    ['', XDG, false, '/xdg/metronome/cib', '/xdg/metronome/cib'],
    ['', { ...XDG, METRONOME_DIR: '/lab' }, false, '/lab/cib', '/lab/run/cib'],
    ['--directory /d', { PCMK_cib_socket: '/s' }, true, '/d', '/s'],
    ['--run-directory /r', { PCMK_cib_socket: '/s' }, true, '/var/lib/pacemaker/cib', '/r/cib'],
  ];
  for (const [args, env, isSystem, directory, socket] of CASES)
    t.has(readOptions(args.split(' ').filter(Boolean), env, isSystem), { directory, socket }, JSON.stringify(env));
});

t.test('numbers and the log level are checked', async (t) => {
  const read = (...args: string[]) => readOptions(args, {}, true);
  t.has(read('--checkpoint-delay', '7', '--log-level', 'debug'), {
    logLevel: 'debug',
    settings: { checkpointDelay: 7 },
  });
  t.same(read('--log-level', 'loud'), { text: 'pacemaker-based: unknown log level loud\n', status: 64 });
  t.has(read('--history-bytes', '1k'), { text: 'pacemaker-based: option --history-bytes requires a number\n' });
  t.has(read('--help'), { status: 0 });
});
