import type { Command } from '../lib/command/command.js';
import { CANDIDATES_COMMAND, isFile, type Word, words } from './model.js';

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/**
 * Candidates from the CIB and the disk are untrusted. They must never be evaluated, either here (`compgen -W` would
 * expand them) or when the completed line runs.
 */
const dynamicCandidates = (kind: string): string => `_metronome_candidates ${kind}`;
const FILES = 'compopt -o filenames; mapfile -t COMPREPLY < <(compgen -f -- "$cur")';
const DIRECTORIES = 'compopt -o filenames; mapfile -t COMPREPLY < <(compgen -d -- "$cur")';
const CANDIDATES = `_metronome_candidates() {
  local name quoted
  COMPREPLY=()
  while IFS= read -r name; do
    [[ $name == "$cur"* ]] || continue
    printf -v quoted %q "$name"
    COMPREPLY+=("$quoted")
  done < <(${CANDIDATES_COMMAND} "$1" 2>/dev/null)
}
`;

function valueCase(word: Word): string | undefined {
  if (!word.takesValue) return undefined;
  const names = [word.long, word.short].filter((name) => name !== undefined).join('|');
  if (word.values.length > 0)
    return `    ${names}) COMPREPLY=($(compgen -W ${quote(word.values.join(' '))} -- "$cur")); return ;;`;
  if (word.kind === 'directory') return `    ${names}) ${DIRECTORIES}; return ;;`;
  if (isFile(word.kind)) return `    ${names}) ${FILES}; return ;;`;
  if (word.kind === undefined || word.kind === 'text') return `    ${names}) return ;;`;
  return `    ${names}) ${dynamicCandidates(word.kind)}; return ;;`;
}

/** The bash completion of one command. */
export function bashCompletion(command: Command): string {
  const options = words(command);
  const name = `_metronome_${command.name.replaceAll('-', '_')}`;
  const cases = options.map(valueCase).filter((line) => line !== undefined);
  const positional = command.positional?.complete;
  const rest = positional === undefined ? '' : positionalLine(positional);
  return `# bash completion for ${command.name}
${CANDIDATES}${name}() {
  local cur=\${COMP_WORDS[COMP_CWORD]} prev=\${COMP_WORDS[COMP_CWORD-1]}
  if [[ $cur == = ]]; then cur=; elif [[ $prev == = ]]; then prev=\${COMP_WORDS[COMP_CWORD-2]}; fi
  case $prev in
${cases.join('\n')}
  esac
  if [[ $cur == -* ]]; then
    COMPREPLY=($(compgen -W ${quote(options.map(({ long }) => long).join(' '))} -- "$cur"))
    return
  fi
${rest}}
complete -F ${name} ${command.name}
`;
}

function positionalLine(kind: NonNullable<Word['kind']>): string {
  return `  ${isFile(kind) ? FILES : dynamicCandidates(kind)}\n`;
}

/** The bash completion of `crm`, whose `--compgen` prints quoted candidates. */
export const CRM_COMPLETION = `# bash completion for crm
_metronome_crm() {
  mapfile -t COMPREPLY < <(crm --compgen "$COMP_POINT" "\${COMP_LINE:0:COMP_POINT}" 2>/dev/null)
  # Bash splits words at =, so it expects only the text after it.
  if [[ \${COMP_LINE:0:COMP_POINT} == *="$2" ]]; then COMPREPLY=("\${COMPREPLY[@]#*=}"); fi
  if [[ \${COMPREPLY[0]} == *[:=/] ]]; then compopt -o nospace; fi
}
complete -F _metronome_crm crm
`;
