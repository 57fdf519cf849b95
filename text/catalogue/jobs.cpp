// The results of jobs. text/catalogue/general.cpp says how a text is written.
#include "text/catalogue/jobs.hpp"

namespace settled {

constexpr decltype(job_catalogue) job_catalogue = std::to_array<Phrase>({
    {"job_books_right", "the books are right", "les comptes sont justes"},
    {"job_violations", "{count} violations", "anomalies : {count}"},
    {"job_no_archive", "no archive is set up", "aucune archive n'est configurée"},
    {"job_in_quarantine", "it waits for the end of the quarantine", "elle attend la fin de la quarantaine"},
    {"job_archived", "{count} settlements archived, {read} files read again, {purged} purged",
     "règlements archivés : {count}, fichiers relus : {read}, purgés : {purged}"},
    {"job_strays", "{result}; {count} files are unknown to this database",
     "{result} ; fichiers inconnus de cette base : {count}"},
    {"job_locks", "{count} locks archived", "réservations archivées : {count}"},
    {"job_reports", "{count} reports kept", "rapports conservés : {count}"},
    {"job_breaks", "{count} breaks opened", "écarts ouverts : {count}"},
    {"job_seals", "{seals} seals, {count} partitions", "sceaux : {seals}, partitions : {count}"},
    {"job_holds", "{count} overdue holds taken up", "réservations échues reprises : {count}"},
    {"job_compared", "{count} accounts compared", "comptes comparés : {count}"},
    {"job_compared_but", "{count} accounts compared; {trouble}", "comptes comparés : {count} ; {trouble}"},
    {"job_retried", "{count} parked settlements started again, {asked} final ones checked with their bank",
     "paiements relancés : {count}, vérifiés auprès des banques : {asked}"},
});

}  // namespace settled
