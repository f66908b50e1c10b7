/**
 * npm start: builds, starts a lab under .lab/ (three nodes, ordinary processes on loopback, no root
 * needed) and attaches the `crm` shell to it. Without a terminal it shows the status and exits.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { at } from './bootstrap.mjs';
import { buildExecutablesQuickly } from './compile.mjs';
import { step } from './progress.mjs';

const LAB = at('.lab');
const NODES = 3;

await buildExecutablesQuickly();

const env = { ...process.env, METRONOME_LAB: LAB, PATH: `${at('dist', 'bin')}:${process.env.PATH}` };
for (const name of ['CIB_file', 'CIB_shadow', 'CIB_user', 'PCMK_cib_socket', 'METRONOME_DIR']) delete env[name];
const crm = (args, options = {}) => spawnSync(at('dist', 'bin', 'crm'), args, { env, stdio: 'inherit', ...options });

/** Only a new lab gets the example, so one that failed to load it must not be kept. */
function crmOrDiscardLab(args, options) {
  const { status } = crm(args, options);
  if (status === 0) return;
  console.error('Could not start the services of examples/lab.crm; deleting the new lab');
  crm(['lab', 'down', '--delete'], { stdio: ['ignore', 'ignore', 'inherit'] });
  process.exit(status ?? 1);
}

const isNew = !existsSync(at('.lab', 'lab.json'));
step('Starting three nodes', () => {
  const { status } = crm(['lab', 'up', ...(isNew ? [String(NODES)] : [])], { stdio: ['ignore', 'ignore', 'inherit'] });
  if (status !== 0) process.exit(status ?? 1);
});

// List all nodes, so that the shell keeps working when one of them is killed.
const nodes = readdirSync(LAB).filter((name) => existsSync(at('.lab', name, 'run')));
Object.assign(env, {
  METRONOME_DIR: nodes.map((name) => at('.lab', name)).join(':'),
  METRONOME_ENGINE: 'embedded',
  COROSYNC_MAIN_CONFIG_FILE: at('.lab', 'corosync.conf'),
  METRONOME_FENCE_AGENTS: at('.lab', 'fence'),
  OCF_ROOT: at('.lab', 'ocf'),
  CIB_shadow_dir: at('.lab', 'shadow'),
});
if (isNew) {
  // The instance that sets its score first would be promoted. The README expects the website on node1.
  const script = [
    `load update "${at('examples', 'lab.crm')}"`,
    'location first-primary databases rule $role=Promoted -inf: #uname ne node1',
    'commit',
  ];
  step('Starting the example services', () => {
    crmOrDiscardLab(['-w', 'configure'], { input: `${script.join('\n')}\n`, stdio: ['pipe', 'inherit', 'inherit'] });
    crmOrDiscardLab(['-w', 'configure', 'delete', 'first-primary'], { stdio: ['ignore', 'ignore', 'inherit'] });
  });
}

if (process.stdin.isTTY && process.stdout.isTTY) {
  crm(['lab', 'page']);
  console.error(
    `In another terminal, open a shell on a node: METRONOME_LAB=${LAB} ${at('dist', 'bin', 'crm')} lab sh node1`,
  );
  console.error(
    "Try 'status', then 'lab kill node1' and 'status' again. Tab and 'help' list the commands; 'quit' stops the lab.",
  );
  process.on('SIGINT', () => {});
  process.exitCode = crm([]).status ?? 1;
} else {
  crm(['status']);
  console.log('No terminal, so no shell was started: run `npm start` in a terminal.');
}
if (existsSync(at('.lab', 'lab.json'))) crm(['lab', 'down'], { stdio: ['ignore', 'ignore', 'inherit'] });
