/* job_private.h - what job.c needs of job_claim.c. */
#ifndef SIM_BASE_JOB_PRIVATE_H
#define SIM_BASE_JOB_PRIVATE_H

/* Notes the start of the job. What is written after it belongs to a parallel job. */
void sim_job_claims_begin(void);

#endif
