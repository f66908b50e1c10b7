/** File types and syntax colours for vim, Neovim and nano. */

import { SYNTAXES } from '../shell/syntax/kinds.js';
import { SET_WORDS } from '../shell/syntax/nvset.js';
import { RULE_WORDS } from '../shell/syntax/rule.js';

/** The words that begin a statement. */
const STATEMENTS = [...SYNTAXES.flatMap(({ kind, aliases = [] }) => [kind.name, ...aliases]), 'monitor', 'xml'];

const CLAUSES = [...new Set([...SET_WORDS, ...RULE_WORDS, ...SYNTAXES.flatMap(({ keywords = [] }) => keywords)])];

/** Vim's own rules take *.crm for the language CRM114, so this overrides the type. */
const VIM_DETECTION = 'autocmd BufRead,BufNewFile *.crm set filetype=crmsh\n';

const VIM_SETTINGS = 'setlocal commentstring=#\\ %s comments=:# iskeyword+=-\n';

const vimSyntax = (): string => `" Syntax colours for the configuration language of crm.
if exists('b:current_syntax')
  finish
endif
syntax iskeyword @,48-57,_,-
syntax match crmshClause /\\v(^|\\s)@1<=(${CLAUSES.join('|')})(\\s|$)@=/
syntax match crmshStatement /\\v(\\\\\\n)@2<!^\\s*(${STATEMENTS.join('|')})(\\s|$)@=/ nextgroup=crmshId skipwhite
syntax match crmshId /\\v[^ \\t\\\\=]+(\\s|$)@=/ contained
syntax match crmshName /\\v(^|\\s)@1<=[^ \\t="']+\\=@=/
syntax match crmshScore /\\v(^|\\s)@1<=[-+]?(\\d+|inf|INFINITY):/
syntax region crmshString start=/"/ skip=/\\\\\\_./ end=/"/ end=/$/
syntax region crmshString start=/'/ skip=/\\\\\\n/ end=/'/ end=/$/
syntax match crmshComment /\\v(\\\\\\n)@2<!^\\s*#.*/
highlight default link crmshStatement Statement
highlight default link crmshClause Keyword
highlight default link crmshId Function
highlight default link crmshName Type
highlight default link crmshScore Number
highlight default link crmshString String
highlight default link crmshComment Comment
let b:current_syntax = 'crmsh'
`;

/** Later rules paint over earlier ones. */
const nanoSyntax = (): string => `## Syntax colours for the configuration language of crm.
syntax crmsh "\\.crm$"
comment "#"
color yellow "(^|[[:blank:]])(${CLAUSES.join('|')})([[:blank:]]|$)"
color cyan "[^[:blank:]=\\"]+="
color brightyellow "^(${STATEMENTS.join('|')})\\>"
color magenta "[[:blank:]][-+]?([0-9]+|inf|INFINITY):"
color green ""([^"\\]|\\\\.)*""
color brightblue "^[[:blank:]]*#.*"
`;

/** The files, by their paths below the share directory. */
export function editorFiles(): Record<string, string> {
  const plugin = { ftdetect: VIM_DETECTION, ftplugin: VIM_SETTINGS, syntax: vimSyntax() };
  const files = ['vim/vimfiles', 'nvim/site'].flatMap((directory) =>
    Object.entries(plugin).map(([part, text]) => [`${directory}/pack/metronome/start/crmsh/${part}/crmsh.vim`, text]),
  );
  return { ...Object.fromEntries(files), 'nano/metronome.nanorc': nanoSyntax() };
}
