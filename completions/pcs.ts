import { isNoun, type Noun, type PcsCommand } from '../tools/pcs/cli/command.js';
import { withDashes } from '../tools/pcs/cli/options.js';
import { NOUNS } from '../tools/pcs/nouns.js';

/** The words that can follow a path: the commands of a noun, or the options of a command. */
interface Continuation {
  readonly path: string;
  readonly next: string;
  readonly isCommand: boolean;
}

function* continuations(path: string, entry: Noun | PcsCommand): Generator<Continuation> {
  if (!isNoun(entry)) {
    yield { path, next: (entry.options ?? []).map(withDashes).join(' '), isCommand: true };
    return;
  }
  // A name in brackets stands for any word.
  const named = Object.entries(entry.commands).filter(([name, { hidden }]) => !hidden && /^\w/.test(name));
  yield { path, next: named.map(([name]) => name).join(' '), isCommand: false };
  for (const [name, below] of named) yield* continuations(`${path} ${name}`, below);
}

/** The body of a shell's `case` statement, with a branch for each noun and command. */
async function cases(branch: (continuation: Continuation) => string): Promise<string> {
  const nouns = await Promise.all(
    Object.entries(NOUNS).map(async ([name, noun]) => [name, await noun.load()] as const),
  );
  return [...continuations('pcs', { commands: Object.fromEntries(nouns) })].map(branch).join('\n');
}

const shBranch = ({ path, next, isCommand }: Continuation): string =>
  isCommand ? `    '${path} '*) [[ $cur != -* ]] || next='${next}' ;;` : `    '${path} ') next='${next}' ;;`;

const fishBranch = ({ path, next, isCommand }: Continuation): string =>
  isCommand
    ? `    case '${path} *'; string match -q -- '-*' "$cur"; and set next ${next}`
    : `    case '${path} '; set next ${next}`;

/** The bash completion of `pcs`: its commands and their options, and otherwise names of files. */
export async function pcsCompletion(): Promise<string> {
  return `# bash completion for pcs
_metronome_pcs() {
  local at cur=$2 path='pcs ' next=
  [[ $3 != -f ]] || return
  for ((at = 1; at < COMP_CWORD; at++)); do
    [[ \${COMP_WORDS[at]} == -* || \${COMP_WORDS[at-1]} == -f ]] || path+="\${COMP_WORDS[at]} "
  done
  case $path in
${await cases(shBranch)}
  esac
  COMPREPLY=($(compgen -W "$next" -- "$2"))
}
complete -o default -F _metronome_pcs pcs
`;
}

/** The zsh completion of `pcs`. */
export async function pcsZshCompletion(): Promise<string> {
  return `#compdef pcs
local at cur=$PREFIX typed='pcs ' next=
for ((at = 2; at < CURRENT; at++)); do
  [[ $words[at] == -* || $words[at-1] == -f ]] || typed+="$words[at] "
done
if [[ $words[CURRENT-1] != -f ]]; then
  case $typed in
${await cases(shBranch)}
  esac
fi
compadd -- $=next || _files
`;
}

/** The fish completion of `pcs`. */
export async function pcsFishCompletion(): Promise<string> {
  return `function __metronome_pcs
  set -l cur (commandline -ct)
  set -l typed 'pcs '
  set -l previous
  set -l next
  for word in (commandline -opc)[2..-1]
    string match -q -- '-*' $word; or test "$previous" = -f; or set typed "$typed$word "
    set previous $word
  end
  test "$previous" = -f; and return 1
  switch $typed
${await cases(fishBranch)}
  end
  set -q next[1]; and printf '%s\\n' $next
end
complete -c pcs -f -n '__metronome_pcs >/dev/null' -a '(__metronome_pcs)'
`;
}
