import { RESOURCES } from '../../../cib/document/elements.js';
import { Element } from '../../../cib/xml/element.js';
import type { Noun, PcsCommand, PcsResult } from '../cli/command.js';
import { CommandLineError } from '../cli/errors.js';
import { findElement, notFound, typeName, typeWithArticle } from '../editing/elements.js';

/** Elements that can have a description. */
const DESCRIBABLE = [...RESOURCES, 'acl_permission', 'acl_role', 'alert', 'node', 'recipient'];

/**
 * Show or set the description of an element.
 * @param kind the element's name in the help
 */
export const description = (kind = 'element'): PcsCommand => ({
  syntax: `<${kind}-id>\n${kind === 'element' ? 'element ' : ''}description <${kind}-id> <text>`,
  help: `Show the description of ${kind === 'element' ? 'an element' : `a ${kind}`} of the configuration, or set it; an empty one removes it.`,
  options: ['f'],
  async run([id, text, ...more], context): Promise<PcsResult | undefined> {
    if (id === undefined || more.length > 0) throw new CommandLineError();
    const { reports } = context;
    const workspace = await context.workspace();
    const element = findElement(workspace.cib, id);
    if (!element) reports.error(notFound(id));
    else if (!DESCRIBABLE.includes(element.name)) {
      const supported = typeName(...DESCRIBABLE);
      reports.error(`'${id}' is ${typeWithArticle(element.name)}, descriptions are only supported for ${supported}`);
    }
    reports.check();
    if (text === undefined) {
      const found = element?.get('description');
      return { text: () => (found ? [found] : []) };
    }
    await context.commitEdit(workspace, (editor) => {
      const target = findElement(editor.cib, id) ?? new Element('none');
      if (text === '') target.unset('description');
      else target.set('description', text);
      return [id];
    });
    return undefined;
  },
});

export const CIB: Noun = { commands: { element: { commands: { description: description() } } } };
