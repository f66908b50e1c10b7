/** `crm lsp` in a real Neovim. METRONOME_NVIM names another one than that in PATH. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT } from '../harness/examples.js';
import { installAgent } from '../shell/source/fixtures.js';

const NVIM = process.env['METRONOME_NVIM'] ?? 'nvim';
const HERE = join(CHECKOUT, 'test', 'system');
const skip = spawnSync(NVIM, ['--version']).error !== undefined && 'needs Neovim';

const resources = (id: string, more = ''): string =>
  `# web\nprimitive ${id} Web description="😀" params port=80${more}\n`;
const constraints = (id: string): string => `property stonith-enabled=false\r\nlocation home ${id} 100: web\r\n`;

t.test(
  'an error appears and goes away, a parameter is completed, and a rename changes two files',
  { skip },
  async (t) => {
    const home = t.testdir({ 'resources.crm': resources('web'), 'constraints.crm': constraints('web') });
    installAgent(home);
    const env = {
      PATH: `${join(CHECKOUT, 'dist', 'bin')}:${process.env['PATH']}`,
      HOME: home,
      LANG: 'C.UTF-8',
      OCF_ROOT: join(home, 'ocf'),
    };
    const args = ['--headless', '-n', '-u', join(HERE, 'neovim-init.lua'), '-c', `luafile ${join(HERE, 'neovim.lua')}`];
    const { status, stdout, stderr } = spawnSync(NVIM, args, { cwd: home, env, encoding: 'utf8', timeout: 180_000 });
    t.equal(status, 0, stderr);
    t.equal(
      stdout,
      'the server attaches\nan error appears\nit goes away\na parameter is completed\na resource is renamed\n',
    );
    t.equal(readFileSync(join(home, 'resources.crm'), 'utf8'), resources('shop', ' state=/x'));
    t.equal(readFileSync(join(home, 'constraints.crm'), 'utf8'), constraints('shop'));
  },
);
