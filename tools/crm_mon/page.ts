import { PACEMAKER_VERSION } from '../../cib/document/product.js';
import { Element } from '../../cib/xml/element.js';
import type { Context } from '../../lib/command/context.js';
import { quoteWords } from '../../lib/command/quote.js';
import { resultXml } from '../../lib/command/render.js';
import { API_VERSION } from '../../lib/command/version.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import type { Mode } from './mode.js';
import type { Name } from './options.js';
import type { Status } from './status.js';

/** Render the status in the selected format. */
export async function renderStatus(
  { cluster, view }: Status,
  mode: Mode,
  args: Args<Name>,
  context: Context,
): Promise<string> {
  switch (mode.format) {
    case 'none':
      return '';
    case 'html': {
      const [{ statusHtml }, { pageText }] = await Promise.all([
        import('../../lib/status/html/status.js'),
        import('../../lib/status/html/page.js'),
      ]);
      return pageText(statusHtml(cluster, view), pageOptions(mode, args));
    }
    case 'text':
    case 'console': {
      const { statusText } = await import('../../lib/status/text/status.js');
      return statusText(cluster, view);
    }
    default:
      return document(cluster, view, mode, context);
  }
}

async function document(
  cluster: Status['cluster'],
  view: Status['view'],
  { format }: Mode,
  { invoked, program, argv }: Context,
): Promise<string> {
  const { statusXml } = await import('../../lib/status/xml/status.js');
  const sections = statusXml(cluster, view);
  const request = quoteWords([invoked ?? program, ...argv]);
  if (format === 'json') {
    const { asData } = await import('../../lib/command/data.js');
    const status = { code: 0, message: 'OK' };
    return `${JSON.stringify({ 'api-version': API_VERSION, request, result: asData(sections), status }, null, 2)}\n`;
  }
  if (format === 'legacy-xml') return resultXml(new Element('crm_mon', { version: PACEMAKER_VERSION }, sections), 0);
  const status = new Element('status', { code: '0', message: 'OK' });
  return resultXml(new Element('pacemaker-result', { 'api-version': API_VERSION, request }, [...sections, status]), 0);
}

export function pageOptions({ cgi, to, intervalMs }: Mode, args: Args<Name>) {
  return {
    cgi,
    stylesheet: args.value('html-stylesheet'),
    title: args.value('html-title'),
    ...(to !== undefined && { refresh: Math.ceil(intervalMs / 1000) }),
  };
}
