import { sectionEntries, sectionIn } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import type { Noun, PcsCommand, PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { deprecatedAlias } from '../cli/older.js';
import { byUniqueKeyword } from '../cli/words.js';
import { type Finder, finderIn, searchProblem } from '../editing/elements.js';
import { warnOmitted } from '../editing/export.js';
import { isExportedResource } from '../editing/export-targets.js';
import type { Reports } from '../output/reports.js';
import { indented, shellWord } from '../output/text.js';
import { checkNew, checkRemoval, checkUpdate, type TagUpdate } from './check.js';

const membersOf = (tag: Element): string[] => tag.elements('obj_ref').map(({ id }) => id ?? '');

const references = (ids: readonly string[]): Element[] => ids.map((id) => new Element('obj_ref', { id }));

function createTag(editor: ConfigurationEditor, id: string, members: readonly string[]): string[] {
  editor.section('tags').append(new Element('tag', { id }, references(members)));
  return [id];
}

/** Add, move and remove members. A tag left empty is removed. */
function updateTag(editor: ConfigurationEditor, { id, add, remove, adjacent, isAfter }: TagUpdate): string[] {
  const tag = editor.section('tags').child('tag', id);
  if (!tag) return [];
  for (const member of tag.elements('obj_ref')) {
    if ([...add, ...remove].includes(member.id ?? '')) member.remove();
  }
  const beside = tag.children.findIndex((child) => child.kind === 'element' && child.id === adjacent);
  const place = adjacent === undefined ? tag.children.length : isAfter ? beside + 1 : beside;
  for (const [at, member] of references(add).entries()) tag.insert(member, place + at);
  if (!tag.child('obj_ref')) tag.remove();
  return [id];
}

/** Find tags by id, and report the missing ones. */
function tagsNamed({ reports }: PcsContext, cib: Element, ids: readonly string[]): Element[] {
  const tags = sectionIn(cib, 'tags');
  return ids.flatMap((id) => {
    const found = tags?.child('tag', id);
    if (!found) reports.error(searchProblem(cib, id, tags, 'tag'));
    return found ?? [];
  });
}

/** pcs can tag only resources, and each only once. */
function tagCommand(tag: Element, find: Finder, reports: Reports): string[] {
  const members = membersOf(tag).filter((id, at, all) => {
    const isRepeated = all.indexOf(id) < at;
    if (!isRepeated && isExportedResource(find(id))) return true;
    warnOmitted(reports, `${isRepeated ? 'the repeated ' : ''}member '${id}' of tag '${tag.id}'`);
    return false;
  });
  return members.length === 0 ? [] : [`pcs -- tag create ${[tag.id ?? '', ...members].map(shellWord).join(' ')}`];
}

const config: PcsCommand = {
  syntax: '[<tag id>...] [--output-format text|cmd|json]',
  help: 'Show tags and their members.',
  options: ['f'],
  formats: ['cmd', 'json'],
  async run(words, context): Promise<PcsResult> {
    const { cib } = await context.workspace();
    const found = words.length === 0 ? sectionEntries(cib, 'tags', 'tag') : tagsNamed(context, cib, words);
    context.reports.check();
    const find = finderIn(cib);
    const tags = found.map((tag) => ({ id: tag.id ?? '', idref_list: membersOf(tag) }));
    return {
      text: () => tags.flatMap(({ id, idref_list }) => [id, ...indented(idref_list)]),
      cmd: () => found.flatMap((tag) => tagCommand(tag, find, context.reports)),
      json: () => ({ tags }),
      pretty: true,
    };
  },
};

const create: PcsCommand = {
  syntax: '<tag id> <id>...',
  help: 'Create a tag, so that constraints and some commands can refer to several resources at once.',
  options: ['f'],
  async run(words, context) {
    const [id = '', ...members] = words;
    if (members.length === 0) throw new CommandLineError();
    const workspace = await context.workspace();
    checkNew(context.reports, workspace.cib, id, members);
    context.reports.check();
    await context.commitEdit(workspace, (editor) => createTag(editor, id, members));
  },
};

const remove: PcsCommand = {
  syntax: '<tag id>...',
  help: 'Remove tags, keeping the tagged resources.',
  options: ['f'],
  async run(words, context) {
    if (words.length === 0) throw new CommandLineError();
    const workspace = await context.workspace();
    checkRemoval(context.reports, workspace.cib, words);
    tagsNamed(context, workspace.cib, words);
    context.reports.check();
    await context.commitEdit(workspace, (editor) => {
      for (const id of words) editor.section('tags').child('tag', id)?.remove();
    });
  },
};

const update: PcsCommand = {
  syntax: '<tag id> [add <id>... [--after <id> | --before <id>]] [remove <id>...]',
  help: 'Add, reorder or remove the members of a tag.',
  options: ['f', 'after', 'before'],
  async run(words, context) {
    const [id, ...rest] = words;
    if (id === undefined) throw new CommandLineError();
    const groups = byUniqueKeyword(rest, ['add', 'remove'], false);
    if (groups.size === 0 || [...groups.values()].some(([list]) => list?.length === 0)) {
      throw new CommandLineError('', { usage: true, hint: "Specify at least one id for 'add' or 'remove' arguments." });
    }
    const after = context.value('after');
    const before = context.value('before');
    if (after !== undefined && before !== undefined) {
      throw new CommandLineError('Cannot specify both --after and --before');
    }
    const wanted: TagUpdate = {
      id,
      add: groups.get('add')?.[0] ?? [],
      remove: groups.get('remove')?.[0] ?? [],
      adjacent: after ?? before,
      isAfter: after !== undefined,
    };
    const workspace = await context.workspace();
    const [tag] = tagsNamed(context, workspace.cib, [id]);
    checkUpdate(context.reports, workspace.cib, wanted, tag && membersOf(tag));
    context.reports.check();
    await context.commitEdit(workspace, (editor) => updateTag(editor, wanted));
  },
};

export const TAG: Noun = {
  otherwise: 'config',
  commands: { config, list: deprecatedAlias('tag config', config), create, delete: remove, remove, update },
};
