/** Draws the services without Graphviz. */
import { escapeText } from '../../cib/xml/serialize.js';
import { arrowheadOf, BOX, type Box, curveOf, LABEL, layOut, type Route } from '../../lib/status/graph-layout.js';
import type { Service, ServiceGraph } from './services.js';

export function servicesSvg({ services, links }: ServiceGraph): string {
  const vertices = services.map(({ id, members }) => ({ id, lines: members }));
  const edges = links.map(({ from, to, labels }) => ({ from, to, label: labels.join('\n') }));
  const { width, height, boxes, routes } = layOut({ vertices, edges });
  const size = services.length > 0 ? `width="${width}" height="${height}"` : 'width="1" height="1"';
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="sans-serif" font-size="12">`,
    '<rect width="100%" height="100%" fill="white"/>',
    ...routes.flatMap(arrow),
    ...links.flatMap(({ labels }, at) => caption(labels, routes[at] as Route)),
    ...services.flatMap((service, at) => box(service, boxes[at] as Box)),
    '</svg>\n',
  ].join('\n');
}

function arrow({ points }: Route): string[] {
  const { d, transform } = arrowheadOf(points);
  return [
    `<path d="${curveOf(points)}" fill="none" stroke="gray"/>`,
    `<path d="${d}" transform="${transform}" fill="gray"/>`,
  ];
}

const CAPTION_STYLE = 'font-size="11" text-anchor="middle" dy="4" stroke="white" stroke-width="5" paint-order="stroke"';

const caption = (lines: readonly string[], { x, y }: Route): string[] =>
  lines.map((line, at) => {
    const offset = LABEL.line * (at - (lines.length - 1) / 2);
    return `<text x="${x}" y="${y + offset}" ${CAPTION_STYLE}>${escapeText(line)}</text>`;
  });

function box({ id, members }: Service, { x, y, width, height }: Box): string[] {
  const left = x - width / 2;
  const top = y - height / 2;
  const room = width - 2 * BOX.padding;
  const texts = [id, ...members].map((text, at) => {
    const weight = at === 0 ? ' font-weight="bold"' : '';
    const squeezed =
      0.8 * BOX.character * text.length > room ? ` textLength="${room}" lengthAdjust="spacingAndGlyphs"` : '';
    const place = `x="${left + BOX.padding}" y="${top + 2 * BOX.padding + BOX.line * at}"`;
    return `<text ${place}${weight}${squeezed}>${escapeText(text)}</text>`;
  });
  return [
    `<rect x="${left}" y="${top}" width="${width}" height="${height}" rx="6" fill="whitesmoke" stroke="gray"/>`,
    ...texts,
  ];
}
