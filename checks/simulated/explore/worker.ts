/** The child process of `npm run check explore`. */
import { CAMPAIGNS } from './campaigns.ts';
import { serveCampaigns } from './serve-campaigns.ts';

serveCampaigns(CAMPAIGNS);
