import { Random } from '../random.js';
import { drawFeatures, type Features } from './features.js';

export const SHAPES = ['a bundle', 'unfencing', 'two nodes'] as const;
type Shape = (typeof SHAPES)[number];

const FITS: Readonly<Record<Shape, (features: Features) => boolean>> = {
  // Fencing from the disk would leave the containers running.
  'a bundle': ({ fencing }) => fencing !== 'disk',
  unfencing: ({ fencing }) => fencing === 'disk',
  'two nodes': ({ nodes }) => nodes === 2,
};

/** Draws features until they have long actions and that shape. */
export function drawShape(shape: Shape, seed: number): Features {
  const random = new Random(seed).fork();
  for (;;) {
    const features = drawFeatures(random, true);
    if (features.timings.longAction === undefined || !FITS[shape](features)) continue;
    const bundle = { isPromotable: random.chance(0.6), notifies: random.chance(0.5) };
    return { ...features, hasLongUnfencing: features.fencing === 'disk', ...(shape === 'a bundle' && { bundle }) };
  }
}
