// Names that very many people in West Africa and the Sahel have. A match of such names alone says little.
#pragma once

#include <string_view>

namespace settled {

/// Further given names and their usual spellings. The Arabic names in spelling.cpp are common as well.
inline constexpr std::string_view common_given_names =
    "mohammed mohammad muhammed mouhamed mouhamadou muhammadu mahama mamadu mahaman mahammadou modou momodou "
    "ahmadu amadu hamadou hamed hamidu hamma hamani omar oumar umaru osman usman othman oussama aliyu aly "
    "alie "
    "alieu abubakar aboubakar abubacarr bubacar boubakar boubacary bakari bukari abdulai abdullai abdoulahi "
    "abdoulay abdoul abdu abdourahim abdoulrazak razak rahim rahmane rahaman salam kader kadri latif wahab "
    "majid madjid rachid rashid malik malick nasiru nassir ibrahim ibrahima ibrahimu brehima ibro ebrima "
    "ismaila isaka iddrisu idrisu idriss yussif yusif yussuf yusufu youssouf yakub yacoub yahaya moussa issa "
    "issah issifu souley suleiman sulaiman suleman sulemana sule dauda daoud haruna haroun adamu djibril "
    "djibo "
    "zakaria hassan hassane hassani hussain hussaini fuseini fousseyni ousseini mustapha moustapha mustafa "
    "seidu saidu sayed salifou salifu salisu salissou sale salim salem kassim bachir lamin aminu tahiru "
    "karimou "
    "hamza habib habibou bilal halidou ilyas illiassou imrana ayouba ayuba mansour nouhou nuhu nourou "
    "sadou sanoussi shehu sidi sidy siaka sory sekou cheikh cheick cheik baba papa pape abba abbas "
    "abou bello garba sani lawal laouali maman mamane moumouni boureima soumana seyni alio modibo lassina "
    "lemine vall baye brahim yahya zeine nura nuru saley salha saddam auwal awal kabiru kabir rabiu shuaibu "
    "bala sadiq sadik sanusi tanko tukur ishaku jibrin muktar mukhtari dahiru yunusa zubairu gambo hashim "
    "abdulsalam abdulhamid abdulmalik abdulrashid abdulwahab abdullateef abdulmumin issoufou hassoumi zakou "
    "demba samba alpha thierno saliou sadio lansana fode madou drissa "
    "mariam mariame maryama marie fatou fati fatim aicha aichata aishatu aminatu hadiza halima halimatou "
    "rahmatou ramatou salamatou salimata habiba oumou kadija khady rokia ramata bintou maimouna "
    "jean paul pierre joseph john james david daniel samuel emmanuel michel michael peter francis "
    "kofi kwame kwaku kwabena kwasi kojo yaw ama akua abena adjoa koffi kouadio kouame kouassi kouakou yao "
    "konan";

inline constexpr std::string_view common_family_names =
    "traore coulibaly diarra keita kone konate toure camara kamara cisse sesay sissoko sidibe sangare "
    "dembele "
    "doumbia fofana fofanah bamba ouattara diabate diakite diaby kante kanoute sanogo soro sylla soumah sow "
    "maiga haidara dicko tounkara kouyate kaba conde bangoura balde conteh koroma turay jalloh jallow "
    "diallo barry bah ba ly sy sall kane kanu wane dia diop ndiaye fall faye gueye seck sarr diouf niang "
    "thiam "
    "mbaye ndao ndour gaye lo diagne diatta sane ceesay touray "
    "ouedraogo sawadogo kabore compaore zongo sanou tall "
    "mensah owusu boateng asante osei appiah agyemang addo amoah "
    "okafor okeke eze adeyemi adebayo balogun danjuma";

}  // namespace settled
