/** Presses Tab in real shells, and then runs the line with programs that print their arguments. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t from 'tap';
import { shellFiles } from '../../../completions/main.js';
import { completionScripts } from '../../../completions/scripts.js';
import type { OptionTable } from '../../../lib/os/arguments/option.js';
import { shellLine } from '../../../lib/os/processes/shell-line.js';
import { OPTIONS } from '../../../shell/options.js';
import { TOOLS } from '../../../tools/registry.js';
import { AWKWARD_NAMES, completionHome } from '../../completions/home.js';
import { built, CRM } from '../../harness/crm.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';

const directory = t.testdir();
const env = completionHome(join(directory, 'home'));
const share = join(directory, 'share');
const bin = join(directory, 'bin');
const SAVED = `${env.HOME}/my dir/a b.crm`;

/** The keys, and the last argument that the program then gets. */
const LINES: [keys: string, last: string][] = [
  ['pcs reso\t', 'resource'],
  ['pcs -f cib.xml quorum dev\t', 'device'],
  ['pcs resource disable web --wa\t', '--wait'],
  ['crm conf\tproperty no-quorum-po\tfr\t', 'no-quorum-policy=freeze'],
  ['crm ra info oc\tte\tW\t', 'ocf:test:Web'],
  ['crm -c dr\tresource stop dr\t', 'drafted'],
  ['crm --cib=dr\t', '--cib=draft'],
  ['crm -o core.wai\ty\t', 'core.wait=yes'],
  ['crm -f my\ta\t', 'my dir/a b.crm'],
  ['crm -f ~/my\ta\t', SAVED],
  ['crm configure load update ~/my\\ dir/a\t', SAVED],
  ['crm configure load update "my dir/a\t', 'my dir/a b.crm'],
  ["crm configure load update 'my dir/a\t", 'my dir/a b.crm'],
  ['crm -f "my\ta\t', 'my dir/a b.crm'],
  ['mcrm -w resource stop w\t', 'web'],
  ['crm_resource -r w\t-g si\t', 'size'],
  ['crm_resource --output-as=js\t', '--output-as=json'],
  ['crm_resource --show-metadata ocf:test:\t', 'ocf:test:Web'],
  ['cibadmin --xml-file ~/ci\t', env.CIB_file],
  ...AWKWARD_NAMES.flatMap((name) =>
    ['', '"', "'"].map((quote): [string, string] => [`crm_resource -N ${quote}${name.slice(0, 2)}\t`, name]),
  ),
];
for (const [name, { kind, values }] of Object.entries<OptionTable[string]>(OPTIONS)) {
  const value = values ? ` ${values[0]?.slice(0, -1)}\t` : kind === 'value' ? ' live ' : ' ';
  LINES.push([`crm --${name}${value}resource stop w\t`, 'web']);
}
for (const name of Object.keys(TOOLS)) LINES.push([`${name} --verbos\t`, '--verbose']);

function write(root: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  }
}

const PRINT_LAST = 'for last; do :; done; printf "<%s>\\n" "$last"';
write(share, await shellFiles());
for (const name of [...Object.keys(TOOLS), 'pcs']) write(bin, { [name]: `#!/bin/sh\n${PRINT_LAST}\n` });
for (const name of Object.keys(TOOLS)) write(share, completionScripts(name));
for (const name of ['crm', 'mcrm']) {
  // The package metronome-tools renames the command in this way.
  const renamed = (text: string): string => text.replace(/(?<![a-z])crm\b/g, name);
  for (const [path, text] of Object.entries(completionScripts('crm'))) write(share, { [renamed(path)]: renamed(text) });
  write(bin, { [name]: `#!/bin/sh\n[ "$1" != --compgen ] || exec ${shellLine(CRM)} "$@"\n${PRINT_LAST}\n` });
}
write(bin, { metronome: `#!/bin/sh\nexec ${shellLine(built('metronome'))} "$@"\n` });
write(directory, {
  bashrc: `PS1='ready> '; for file in ${share}/bash-completion/completions/*; do . "$file"; done`,
  '.zshrc': `PS1='ready> '; fpath=(${share}/zsh/site-functions $fpath); autoload compinit; compinit -uD`,
  'fish/config.fish': `function fish_prompt; echo -n 'ready> '; end
    set -g fish_autosuggestion_enabled 0; set -g fish_complete_path ${share}/fish/vendor_completions.d`,
  // Without this directory, fish starts to convert all man pages in the background.
  'fish/generated_completions/none': '',
});

const SHELLS = { bash: ['--rcfile', join(directory, 'bashrc')], zsh: ['-d'], fish: [] };

for (const [shell, args] of Object.entries(SHELLS)) {
  const skip = haveTerminals() ? spawnSync(shell, ['--version']).status !== 0 && `needs ${shell}` : NO_TERMINALS;
  t.test(`Tab in ${shell}`, { skip }, async (t) => {
    const homes = { ZDOTDIR: directory, XDG_CONFIG_HOME: directory, XDG_DATA_HOME: directory };
    const terminal = new Terminal([shell, ...args], {
      cwd: env.HOME,
      columns: 200,
      env: { ...env, ...homes, XDG_CACHE_HOME: directory, PATH: `${bin}:/usr/bin:/bin`, LANG: 'C.UTF-8' },
    });
    t.teardown(() => terminal.close());
    await terminal.shows('ready> ');
    for (const [keys, last] of LINES) {
      const shown = await terminal.dialogue([`${keys}\r`, /\n.*ready> $/s]);
      t.equal(/^<(.*)>$/m.exec(shown)?.[1] ?? shown, last, JSON.stringify(keys));
    }
    t.notOk(existsSync(join(env.HOME, 'RUN')), 'no name was evaluated');
  });
}
