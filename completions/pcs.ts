import { isNoun, type Noun, type PcsCommand } from '../tools/pcs/cli/command.js';
import { spelled } from '../tools/pcs/cli/options.js';
import { NOUNS } from '../tools/pcs/nouns.js';

/** A line of a shell's `case` for each noun and command: the words that can follow it. */
function* cases(path: string, entry: Noun | PcsCommand): Generator<string> {
  if (!isNoun(entry)) {
    yield `    '${path} '*) [[ $2 != -* ]] || next='${(entry.options ?? []).map(spelled).join(' ')}' ;;`;
    return;
  }
  // A name in brackets stands for any word.
  const named = Object.entries(entry.commands).filter(([name, { hidden }]) => !hidden && /^\w/.test(name));
  yield `    '${path} ') next='${named.map(([name]) => name).join(' ')}' ;;`;
  for (const [name, below] of named) yield* cases(`${path} ${name}`, below);
}

/** The bash completion of `pcs`: its commands and their options, and otherwise names of files. */
export async function pcsCompletion(): Promise<string> {
  const nouns = await Promise.all(
    Object.entries(NOUNS).map(async ([name, noun]) => [name, await noun.load()] as const),
  );
  return `# bash completion for pcs
_metronome_pcs() {
  local at path='pcs ' next=
  [[ $3 != -f ]] || return
  for ((at = 1; at < COMP_CWORD; at++)); do
    [[ \${COMP_WORDS[at]} == -* || \${COMP_WORDS[at-1]} == -f ]] || path+="\${COMP_WORDS[at]} "
  done
  case $path in
${[...cases('pcs', { commands: Object.fromEntries(nouns) })].join('\n')}
  esac
  COMPREPLY=($(compgen -W "$next" -- "$2"))
}
complete -o default -F _metronome_pcs pcs
`;
}
