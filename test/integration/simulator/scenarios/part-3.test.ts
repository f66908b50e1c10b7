import t from 'tap';
import { playPart } from './part.js';

playPart(t, 3);
